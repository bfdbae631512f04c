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
    public double? ErrorPercent => ErrorOf(Projected);

    /// <summary>The projection with the speed that the machine had during the run; null if that or the speed of the cost table is not
    /// known.</summary>
    public double? AtMeasuredSpeed { get; init; }

    /// <summary>Like <see cref="ErrorPercent"/>, for <see cref="AtMeasuredSpeed"/>. This is the error of the model alone.</summary>
    public double? ErrorAtMeasuredSpeedPercent => ErrorOf(AtMeasuredSpeed);

    private double? ErrorOf(double? projected) => Measured is { } measured and not 0 ? (projected - measured) / measured * 100 : null;
}
