namespace Aurigraph.Units;

/// <summary>Quantiles of samples. Latencies have their own in histograms.</summary>
public static class Quantile
{
    /// <summary>The value below which a share of the samples lies. The i-th of n sorted values is the quantile (i - 1/2) / n; between them
    /// it is interpolated linearly, outside them it is constant (Hyndman and Fan, Sample Quantiles in Statistical Packages, definition 5).
    /// With ten values or fewer, the 5th and 95th percentiles are therefore the minimum and maximum.</summary>
    /// <param name="samples">At least one sample, in any order. May be infinite.</param>
    /// <param name="share">From 0 to 1.</param>
    public static double Of(IEnumerable<double> samples, double share)
    {
        double[] sorted = [.. samples.Order()];
        double place = Math.Clamp((share * sorted.Length) - 0.5, 0, sorted.Length - 1);
        int below = (int)place;
        // Without this, infinite values would give NaN.
        if (place == below)
            return sorted[below];
        return sorted[below] + ((sorted[below + 1] - sorted[below]) * (place - below));
    }

    /// <summary>The median.</summary>
    /// <param name="samples">At least one sample, in any order.</param>
    public static double Median(IEnumerable<double> samples) => Of(samples, 0.5);
}
