using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Simulation;
using Aurigraph.Worlds;

namespace Aurigraph.Runs.Jobs;

/// <summary>Simulates an experiment and evaluates its thresholds. The result says nothing about the machine that computed it.</summary>
/// <param name="Experiment">The experiment.</param>
public sealed record SimulationJob(ExperimentDefinition Experiment) : IJob<RunResult>
{
    private static readonly RunIdentity Anywhere = new(ThisMachine.Version, new MachineEnvironment("", "", 0, ""));

    /// <summary>Whether the run ends as soon as <see cref="HopelessLoad"/> proves that its steady load is not sustained. The result is
    /// then partial. When that happens depends only on the experiment.</summary>
    public bool StopsWhenHopeless { get; init; }

    /// <inheritdoc/>
    public RunResult Run(CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var hopeless = new HopelessLoad(Experiment);
        RunResult result = SimulationRun.Execute(Experiment, Anywhere, StopsWhenHopeless ? Watch : null, stop.Token).Result;
        cancellation.ThrowIfCancellationRequested();
        return ResultCompletion.Complete(result, Experiment);

        void Watch(RunProgress progress)
        {
            if (progress.Second is { } second && hopeless.IsProvedBy(second))
                stop.Cancel();
        }
    }
}
