using MathNet.Numerics.Distributions;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>The 90 % interval of measured / projected for a further design.</summary>
/// <param name="Low">The low end; above 0.</param>
/// <param name="High">The high end; at least <paramref name="Low"/>.</param>
public sealed record ErrorFactors(double Low, double High)
{
    /// <summary>Fewer ratios give no interval.</summary>
    public const int RatiosMin = 3;

    private const double Upper = 0.95;

    /// <summary>Its multiples cover the shares from 0 to 1 evenly, however many are taken.</summary>
    private const double GoldenStep = 0.6180339887498949;

    /// <summary>The median: the geometric mean of both ends.</summary>
    public double Median => Math.Sqrt(Low * High);

    /// <summary>The factor from the low end to the high end.</summary>
    public double Span => High / Low;

    /// <summary>The prediction interval of Student's t over the logarithms: mean ± t s √(1 + 1/n). Unlike percentiles of the ratios
    /// themselves, it widens when there are few.</summary>
    /// <param name="ratios">Measured / projected of each design; finite and above 0.</param>
    /// <returns>Null for fewer than <see cref="RatiosMin"/> ratios.</returns>
    public static ErrorFactors? Of(IEnumerable<double> ratios)
    {
        double[] logarithms = [.. ratios.Select(r => Math.Log(r))];
        int count = logarithms.Length;
        if (count < RatiosMin)
            return null;
        double mean = logarithms.Average(), variance = logarithms.Sum(l => (l - mean) * (l - mean)) / (count - 1);
        double half = StudentT.InvCDF(0, 1, count - 1, Upper) * Math.Sqrt(variance * (1 + (1.0 / count)));
        return new ErrorFactors(Math.Exp(mean - half), Math.Exp(mean + half));
    }

    /// <summary>Whether a ratio of measured to projected is inside.</summary>
    public bool Holds(double ratio) => ratio >= Low && ratio <= High;

    /// <summary>The factor of a draw, from the log-normal distribution with these percentiles. It is the same for all scenarios of a
    /// study, because they share the model.</summary>
    /// <param name="draw">Index of the draw, from 0.</param>
    public double OfDraw(int draw) => Quantile((0.5 + (draw * GoldenStep)) % 1);

    /// <summary>The factor that a share of all designs stays below; the share is between 0 and 1.</summary>
    public double Quantile(double share) => Median * Math.Pow(Span, Normal.InvCDF(0, 1, share) / Normal.InvCDF(0, 1, Upper) / 2);

    /// <summary>Adds this error to the 90 % interval of an independent uncertainty. On each side, the logarithmic distances from the
    /// middle add in squares, which is exact if both are log-normal. The result contains the given interval.</summary>
    public (double Low, double High) Widen(double low, double middle, double high)
    {
        if (middle <= 0)
            return (low, Math.Max(high, high * High));
        double own = Math.Log(Span) / 2;
        double Reach(double end) => Math.Exp(double.Hypot(own, Math.Log(end / middle)));
        return (Math.Min(low, middle * Median / Reach(low)), Math.Max(high, middle * Median * Reach(high)));
    }
}
