using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>Answers without a run: sustained up to a capacity, overloaded above it.</summary>
/// <param name="capacity">The capacity of an experiment.</param>
/// <param name="change">Changes each result; null for none.</param>
internal sealed class ScriptedRunner(Func<ExperimentDefinition, double> capacity, Func<RunResult, RunResult>? change = null) : IProbeRunner
{
    private int _runs;

    /// <summary>Number of runs.</summary>
    public int Runs => _runs;

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation)
    {
        Interlocked.Increment(ref _runs);
        double rate = experiment.Workload.Stages[^1].To.PerSecond;
        RunResult result = SampleRun.At(experiment, rate, isOverloaded: rate > capacity(experiment));
        return Task.FromResult(change?.Invoke(result) ?? result);
    }
}
