namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>A figure whose difference is attributed to changes.</summary>
/// <param name="Name">Its name for readers.</param>
/// <param name="Field">Its name in JSON.</param>
/// <param name="Metric">The metric that gives its unit.</param>
/// <param name="Of">Its value in a run; null if that is unknown.</param>
internal sealed record AttributedFigure(string Name, string Field, string Metric, Func<TriedRun, double?> Of)
{
    public static IReadOnlyList<AttributedFigure> All { get; } =
    [
        new("throughput", "committedTps", "throughput.committedTps", r => r.Tps),
        new("finality p95", "finalityP95", "finality.p95", r => r.P95),
        new("memory per node", "memoryPerNode", "node.memoryPeak.mean", r => r.Memory),
    ];

    /// <summary>The mean over the seeds; null if it is unknown for one.</summary>
    public double? Mean(IReadOnlyList<TriedRun> runs) => runs.All(r => Of(r) is not null) ? runs.Average(Of) : null;

    /// <summary>The difference between two scenarios; null if the figure is unknown in a run.</summary>
    public PairedDifference? Between(IReadOnlyList<TriedRun> before, IReadOnlyList<TriedRun> after) =>
        PairedDifference.Of(before.Zip(after, (from, to) => Of(to) - Of(from)));
}
