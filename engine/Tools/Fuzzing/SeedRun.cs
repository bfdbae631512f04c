using Aurigraph.Applications;
using Aurigraph.Applications.Trials;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;

namespace Aurigraph.Fuzzing;

/// <summary>The run of one seed.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Scenario">The scenario with all drawn choices written out; empty for a schedule of cores.</param>
/// <param name="Finding">What went wrong; null if nothing did.</param>
/// <param name="Coverage">The rare events of the run.</param>
/// <param name="VirtualSeconds">The length of the run in virtual time.</param>
public sealed record SeedRun(ulong Seed, string Scenario, Finding? Finding, Coverage Coverage, double VirtualSeconds)
{
    /// <summary>The longest time for which a working quorum committed nothing, in longest election timeouts.</summary>
    public double LongestWait { get; init; }

    internal ApplicationCalls Calls { get; init; } = ApplicationCalls.None;

    /// <summary>Runs a scenario and judges the result.</summary>
    /// <param name="seed">The seed, for the result.</param>
    /// <param name="scenario">The scenario. It must be valid.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public static SeedRun Execute(ulong seed, ScenarioReading scenario, CancellationToken cancellation)
    {
        ExperimentDefinition experiment = scenario.Experiment
            ?? throw new ArgumentException($"The scenario of seed {seed} is invalid: {scenario.Errors[0]}", nameof(scenario));
        return Execute(new SeedJob(seed, scenario.OwnYaml, experiment), cancellation);
    }

    internal static SeedRun Execute(SeedJob job, CancellationToken cancellation)
    {
        if (job.Experiment.OwnApplication() is not { } application || application is ITrialApplication)
            return Judge(job, cancellation, cancellation);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        using var guard = new CallGuard(stop.Cancel);
        ExperimentDefinition guarded = job.Experiment with { Application = guard.Around(application) };
        SeedRun run = Judge(job with { Experiment = guarded }, stop.Token, cancellation);
        // Whatever else went wrong after the guard had ended a call may be its consequence.
        return run with { Finding = guard.Finding ?? run.Finding };
    }

    private static ApplicationCalls CallsOf(SeedJob job, CheckedRun run) =>
        new([.. run.Outcomes.Where(counts => job.Experiment.Workload.Mix!.Has(counts.Kind))], run.ApplicationFailure, job.Seed)
        {
            Changed = run.ChangedCalls,
        };

    /// <summary>Runs the job until <paramref name="stop"/>, and throws only for <paramref name="cancellation"/>.</summary>
    private static SeedRun Judge(SeedJob job, CancellationToken stop, CancellationToken cancellation)
    {
        var coverage = new Coverage();
        try
        {
            CheckedRun run = SimulationRun.Examine(job.Experiment, coverage, stop);
            cancellation.ThrowIfCancellationRequested();
            Finding? finding = run.Violations is [var first, ..] ? new Finding(first) : null;
            return new SeedRun(job.Seed, job.Scenario, finding, coverage, run.Length.Seconds)
            {
                LongestWait = run.LongestWait,
                Calls = job.Experiment.OwnApplication() is null or ITrialApplication ? ApplicationCalls.None : CallsOf(job, run),
            };
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            // Whatever the program throws while it simulates a valid scenario is a bug, and the purpose of fuzzing is to find it.
            Exception cause = error.GetBaseException();
            string? place = cause.StackTrace?.Split('\n').FirstOrDefault(l => l.Contains("Aurigraph", StringComparison.Ordinal));
            var finding = new Finding($"program error: {cause.GetType().Name} {place?.Trim()}: {cause.Message}");
            return new SeedRun(job.Seed, job.Scenario, finding, coverage, VirtualSeconds: 0);
        }
    }
}
