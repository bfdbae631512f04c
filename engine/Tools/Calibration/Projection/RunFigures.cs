using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Projection;

/// <summary>The figures that a projection and a live run are compared by. One rule computes them for both.</summary>
/// <param name="Result">The result of a simulated or live run.</param>
/// <param name="Experiment">What it ran.</param>
internal sealed record RunFigures(RunResult Result, ExperimentDefinition Experiment)
{
    private static readonly (NodeRole Role, string Name)[] Roles =
        [(NodeRole.Validator, "validator"), (NodeRole.Business, "business"), (NodeRole.Slim, "slim")];

    /// <summary>CPU time of all containers in the window, in cores.</summary>
    public double Cores => Containers.Sum(c => c.Cores);

    private IEnumerable<(NodeRole Role, double Cores, long MemoryPeak)> Containers => Experiment.Deployment.Containers.Zip(
        Result.Containers,
        (stated, used) => (stated.Role, used.CpuUtilisation * Experiment.Live.CoresOf(stated, Result.Environment.Cores), used.MemoryPeak));

    /// <summary>The figures of the whole run. Runs of one deployment have the same names in the same order.</summary>
    /// <param name="latencyMs">The part of finality that an emulated network accounts for; null if unknown.</param>
    public IReadOnlyList<(string Name, double? Value)> Totals(double? latencyMs)
    {
        List<(string Name, double? Value)> figures =
        [
            ("throughput.committedTps", Result.Throughput.CommittedTps),
            ("finality.p50", Result.Finality.P50),
            ("finality.p95", Result.Finality.P95),
            ("finality.p99", Result.Finality.P99),
            ("node.cpuUtilisation.mean", Result.Nodes.Average(n => n.CpuUtilisation)),
            ("node.memoryPeak.mean", Result.Nodes.Average(n => n.MemoryPeak)),
            ("storage.cacheHitRatio", Result.Storage.CacheHitRatio),
            ("storage.readsPerTransaction", Result.Storage.ReadsPerTransaction),
            (ProjectedFigure.P50WithoutWaits, Result.Delays?.WithoutTimersP50 - latencyMs),
            (ProjectedFigure.CpuPerTransaction, CpuFigures.Of(Cores, Result.Throughput.CommittedTps).PerTransactionMs),
            ("cpu.cores", Cores),
        ];
        foreach ((NodeRole role, string name) in Roles.Where(r => Experiment.Deployment.Nodes(r.Role).Any()))
        {
            figures.Add(($"cpu[{name}].cores", Containers.Where(c => c.Role == role).Sum(c => c.Cores)));
            figures.Add(($"container[{name}].memoryPeak.mean", Containers.Where(c => c.Role == role).Average(c => c.MemoryPeak)));
        }
        return figures;
    }

    /// <summary>The mean time of each stage, in milliseconds.</summary>
    public IReadOnlyList<(string Name, double? Value)> Stages() =>
    [
        ("admission", Result.Phases.Admission.Mean),
        ("batching", Result.Phases.Batching.Mean),
        ("dissemination", Result.Phases.Dissemination.Mean),
        ("ordering", Result.Phases.Ordering.Mean),
        ("disk", Result.Delays?.LogWriteMs),
        ("apply", Result.Phases.Apply.Mean),
    ];
}
