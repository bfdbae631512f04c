using Aurigraph.Units;

namespace Aurigraph.Calibration;

/// <summary>The spread of samples.</summary>
internal static class SampleStatistics
{
    private const int SegmentCount = 10;

    /// <summary>Estimates how far off a measurement of a tenth of the length would be: half the range that holds nine tenths of the medians
    /// of ten stretches of samples, relative to the overall median; 0 if that is 0. Includes drift during the measurement, but not the
    /// noise of single samples.</summary>
    /// <param name="samples">In the order they were taken. Below twenty, each sample is a stretch.</param>
    public static double Spread(IReadOnlyCollection<double> samples)
    {
        double median = Quantile.Median(samples);
        double[] stretches = [.. samples.Chunk(Math.Max(1, samples.Count / SegmentCount)).Select(Quantile.Median)];
        return median <= 0 ? 0 : (Quantile.Of(stretches, 0.95) - Quantile.Of(stretches, 0.05)) / 2 / median;
    }
}
