using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Studies.Capacity;

/// <summary>Simulates the probes of a capacity study as jobs.</summary>
internal sealed class SimulatedProbes(IJobRunner runner, ProbeCounter? tally) : IProbeRunner
{
    /// <summary>Simulates in this process, a number of probes at a time.</summary>
    public SimulatedProbes(int jobs, ProbeCounter? tally)
        : this(new LocalRunner(jobs), tally)
    {
    }

    /// <inheritdoc/>
    public async Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation)
    {
        tally?.ProbeStarted(experiment);
        RunResult result = await runner.RunAsync(new SimulationJob(experiment), cancellation).ConfigureAwait(false);
        tally?.ProbeEnded(experiment, result.Wall.VirtualSeconds ?? 0);
        if (result.Safety.Violations.Count > 0)
            throw new UnsafeProbeException(experiment, result.Safety.Violations);
        return result with { Environment = ThisMachine.Environment };
    }

    /// <inheritdoc/>
    public void Entered(string scenario, SearchStage stage) => tally?.Entered(scenario, stage);
}
