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

    /// <summary>The throughput at an offered rate above the capacity; half of it by default.</summary>
    public Func<double, double> UnderOverload { get; init; } = rate => rate / 2;

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation)
    {
        Interlocked.Increment(ref _runs);
        double rate = experiment.Workload.Stages[^1].To.PerSecond;
        bool isOverloaded = rate > capacity(experiment);
        double throughput = isOverloaded ? UnderOverload(rate) : rate;
        RunResult result = SampleRun.At(experiment, rate, isOverloaded);
        SteadinessSeries series = result.Steadiness!;
        result = result with
        {
            Throughput = result.Throughput with { CommittedTps = throughput },
            Steadiness = series with { Final = [.. series.InFlight.Select((_, slice) => (long)(slice * series.StepSeconds * throughput))] },
        };
        return Task.FromResult(change?.Invoke(result) ?? result);
    }
}
