namespace Aurigraph.Calibration.Fitting;

/// <summary>A cost with its 90 % interval. All values have the unit of the cost, and are not negative.</summary>
/// <param name="Cost">The cost.</param>
/// <param name="Value">The most likely value.</param>
/// <param name="Low">The low end; at most the value.</param>
/// <param name="High">The high end; at least the value.</param>
/// <param name="MixedWith">The costs that the measurements cannot tell from it.</param>
public sealed record CostEstimate(CostKey Cost, double Value, double Low, double High, IReadOnlyList<CostKey> MixedWith)
{
    /// <summary>How far the interval reaches above the value. Below, it may be cut off at 0.</summary>
    public double HalfWidth => High - Value;

    /// <summary>An estimate whose interval reaches equally far to both sides, but not below 0.</summary>
    public static CostEstimate Around(CostKey cost, double value, double halfWidth = 0) =>
        new(cost, value, Math.Max(0, value - halfWidth), value + halfWidth, []);
}
