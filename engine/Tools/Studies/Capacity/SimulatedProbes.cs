using System.Collections.Concurrent;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Studies.Capacity;

/// <summary>Simulates the probes of a capacity study as jobs. The search for a first knee runs one probe after another, and all other
/// work of its scenario waits for it. So the many probes around known knees let it go first.</summary>
internal sealed class SimulatedProbes(IJobRunner runner, ProbeCounter? tally) : IProbeRunner
{
    /// <summary>Simulates in this process, a number of probes at a time.</summary>
    public SimulatedProbes(int jobs, ProbeCounter? tally)
        : this(new LocalRunner(jobs), tally)
    {
    }

    /// <summary>What the effort of its probes is counted as.</summary>
    public ProbePurpose Purpose { get; init; } = ProbePurpose.Knee;

    /// <summary>A case or a better design is judged like its scenario, but neither its knee nor its effort is that
    /// scenario's.</summary>
    private bool IsForVariant => Purpose is ProbePurpose.Cases or ProbePurpose.Settings;

    private YieldingRunner Yielding { get; init; } = new(runner);

    private ConcurrentDictionary<string, SearchStage> Stages { get; init; } = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation) =>
        RunAsync(new SimulationJob(experiment), cancellation);

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, EarlyEnd end, CancellationToken cancellation) =>
        RunAsync(new SimulationJob(experiment) { End = end }, cancellation);

    /// <inheritdoc/>
    public IProbeRunner For(ProbePurpose purpose) =>
        IsForVariant ? this : new SimulatedProbes(runner, tally) { Purpose = purpose, Yielding = Yielding, Stages = Stages };

    /// <inheritdoc/>
    public void Entered(string scenario, SearchStage stage)
    {
        Stages[scenario] = stage;
        tally?.Entered(scenario, stage);
    }

    /// <inheritdoc/>
    public void Estimated(EarlyKnee estimate)
    {
        if (!IsForVariant)
            tally?.Estimated(estimate);
    }

    private async Task<RunResult> RunAsync(SimulationJob job, CancellationToken cancellation)
    {
        ExperimentDefinition experiment = job.Experiment;
        tally?.ProbeStarted(experiment);
        IJobRunner chosen = Stages.GetValueOrDefault(experiment.Name) == SearchStage.Around ? Yielding : runner;
        RunResult result = await chosen.RunAsync(job, cancellation).ConfigureAwait(false);
        tally?.ProbeEnded(experiment, result.Wall.VirtualSeconds ?? 0, result.Wall.Events ?? 0, Purpose);
        if (result.Safety.Violations.Count > 0)
            throw new UnsafeProbeException(experiment, result.Safety.Violations);
        return result with { Environment = ThisMachine.Environment };
    }
}
