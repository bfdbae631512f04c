using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>Simulates probes one after another.</summary>
internal sealed class SimulatedRunner : IProbeRunner
{
    private long _events;

    /// <summary>Events of all runs so far.</summary>
    public long Events => Interlocked.Read(ref _events);

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation) =>
        RunAsync(experiment, EarlyEnd.Never, cancellation);

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, EarlyEnd end, CancellationToken cancellation)
    {
        RunResult result = new SimulationJob(experiment) { End = end }.Run(cancellation);
        Interlocked.Add(ref _events, result.Wall.Events ?? 0);
        return Task.FromResult(result);
    }
}
