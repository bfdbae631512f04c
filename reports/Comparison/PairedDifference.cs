using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;
using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Reports.Comparison;

/// <summary>How a figure differs between two scenarios that ran with the same seeds.</summary>
/// <param name="Mean">The mean of the differences of the seeds, in the unit of the figure.</param>
/// <param name="Noise">Half the width of the 95 % interval of that mean, by Student's t; null with one seed.</param>
internal sealed record PairedDifference(double Mean, double? Noise)
{
    /// <summary>Whether the difference is not 0, and beyond the noise if that is known.</summary>
    public bool IsClear => Math.Abs(Mean) > (Noise ?? 0);

    /// <summary>Combines the differences of the seeds; null if there are none, or one is unknown.</summary>
    public static PairedDifference? Of(IEnumerable<double?> differences)
    {
        double?[] all = [.. differences];
        double[] known = [.. all.OfType<double>()];
        return known.Length == 0 || known.Length < all.Length ? null : new PairedDifference(known.Average(), known.Length == 1 ? null
            : StudentT.InvCDF(0, 1, known.Length - 1, 0.975) * known.StandardDeviation() / Math.Sqrt(known.Length));
    }

    /// <summary>The difference with its sign, unit and noise: "+1.2K TPS ± 80 TPS".</summary>
    public string Text(string metric) => Signed(metric) + (Noise > 0 ? $" ± {MetricText.Format(metric, Noise)}" : "");

    /// <summary>The difference with its sign and unit.</summary>
    public string Signed(string metric) => (Mean > 0 ? "+" : Mean < 0 ? "−" : "") + MetricText.Format(metric, Math.Abs(Mean));

    /// <summary>The difference relative to a figure, with its noise: "−25 % ± 3 %"; absolute if that figure is 0.</summary>
    public string Relative(string metric, double of) => of == 0 ? Text(metric)
        : NumberFormat.Change(Mean / of) + (Noise > 0 ? $" ± {NumberFormat.Percent(Noise.Value / Math.Abs(of))}" : "");
}
