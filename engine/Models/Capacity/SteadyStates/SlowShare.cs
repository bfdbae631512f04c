using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>The share of transactions that took longer than a time.</summary>
internal static class SlowShare
{
    /// <summary>Interpolates a rising curve of percentiles. Returns 0 to 1; 0 if the curve has no slower point.</summary>
    public static double Of(IReadOnlyList<PercentilePoint> curve, double milliseconds)
    {
        foreach ((PercentilePoint below, PercentilePoint above) in curve.Zip(curve.Skip(1)))
        {
            if (above.Milliseconds <= milliseconds)
                continue;
            double along = Math.Max(0, (milliseconds - below.Milliseconds) / (above.Milliseconds - below.Milliseconds));
            return 1 - (double.Lerp(below.Percentile, above.Percentile, along) / 100);
        }
        return 0;
    }
}
