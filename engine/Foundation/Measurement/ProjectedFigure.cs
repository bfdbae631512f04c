namespace Aurigraph.Measurement;

/// <summary>A figure that a simulation projected and a live run measured.</summary>
/// <param name="Metric">Name of the figure or stage; for most figures, the path in summary.json.</param>
/// <param name="Projected">The projected value; null if the simulation had no samples.</param>
/// <param name="Low">The lowest projection with costs within their uncertainty.</param>
/// <param name="High">The highest projection with costs within their uncertainty.</param>
/// <param name="Measured">The measured value; null if the live run had no samples.</param>
public sealed record ProjectedFigure(string Metric, double? Projected, double? Low, double? High, double? Measured)
{
    /// <summary>Name of the median finality without the waits that the scenario configures, in milliseconds.</summary>
    public const string P50WithoutWaits = "finality.p50WithoutWaits";

    /// <summary>Name of the CPU time of all nodes per final transaction, in milliseconds.</summary>
    public const string CpuPerTransaction = "cpu.perTransactionMs";

    /// <summary>Error of the projection in percent of the measured value; null if one of them is missing or the measured value is
    /// 0.</summary>
    public double? ErrorPercent => Projected is { } projected && Measured is { } measured && measured != 0
        ? (projected - measured) / measured * 100
        : null;
}
