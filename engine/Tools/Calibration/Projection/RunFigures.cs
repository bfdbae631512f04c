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

    /// <summary>For a simulation at full size: the slowdown of the live run to which its rates and times are converted.</summary>
    public double? ConvertedTo { get; init; }

    /// <summary>CPU time of all containers in the window, in cores.</summary>
    public double Cores => Containers.Sum(c => c.Cores);

    private IEnumerable<(NodeRole Role, double Cores, long MemoryPeak)> Containers => Experiment.Deployment.Containers.Zip(
        Result.Containers,
        (stated, used) => (stated.Role, used.CpuUtilisation * CoresOf(stated), used.MemoryPeak));

    private double Slowdown => ConvertedTo ?? 1;

    /// <summary>The figures of the whole run. Runs of one deployment have the same names in the same order.</summary>
    /// <param name="latencyMs">The part of finality that an emulated network accounts for; null if unknown.</param>
    public IReadOnlyList<(string Name, double? Value)> Totals(double? latencyMs)
    {
        double tps = Result.Throughput.CommittedTps / Slowdown;
        List<(string Name, double? Value)> figures =
        [
            ("throughput.committedTps", tps),
            ("finality.p50", Result.Finality.P50 * Slowdown),
            ("finality.p95", Result.Finality.P95 * Slowdown),
            ("finality.p99", Result.Finality.P99 * Slowdown),
            ("node.cpuUtilisation.mean", Result.Nodes.Average(n => n.CpuUtilisation)),
            ("node.memoryPeak.mean", Result.Nodes.Average(n => n.MemoryPeak)),
            ("storage.cacheHitRatio", Result.Storage.CacheHitRatio),
            ("storage.readsPerTransaction", Result.Storage.ReadsPerTransaction),
            (ProjectedFigure.P50WithoutWaits, Result.Delays?.WithoutTimersP50 - latencyMs),
            (ProjectedFigure.CpuPerTransaction, CpuFigures.Of(Cores, tps).PerTransactionMs),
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
        ("admission", Result.Phases.Admission.Mean * Slowdown),
        ("batching", Result.Phases.Batching.Mean * Slowdown),
        ("dissemination", Result.Phases.Dissemination.Mean * Slowdown),
        ("ordering", Result.Phases.Ordering.Mean * Slowdown),
        ("disk", Result.Delays?.LogWriteMs * Slowdown),
        ("apply", Result.Phases.Apply.Mean * Slowdown),
    ];

    private double CoresOf(Container container) =>
        (container.Cores / ConvertedTo) ?? Experiment.Live.CoresOf(container, Result.Environment.Cores);
}
