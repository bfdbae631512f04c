using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Reports.Comparison;

/// <summary>Estimates how far two results differ by chance.</summary>
internal static class SeedNoise
{
    /// <summary>The noise of a figure in its unit; null if it is unknown. A study knows only that of its knee: the range over its
    /// seeds.</summary>
    public static double? Of(ResultFile a, ResultFile b, ComparedFigure figure)
    {
        double[] Values(ResultFile of) => [.. of.Repeats.Append(of).Select(r => r.Figure(figure.Metric, "")).OfType<double>().Order()];
        double? Spread(ResultFile of) => of.Figure("seedSpread.high", figure.Scenario) - of.Figure("seedSpread.low", figure.Scenario);
        if (a.Kind == ResultKind.Run)
            return Of(Values(a), Values(b));
        return figure.Metric == "kneeTps.mid" ? new[] { Spread(a), Spread(b) }.Where(s => s > 0).Max() : null;
    }

    /// <summary>The difference that 95 % of pairs of runs stay below: t × √2 × the pooled standard deviation. Equal samples count once,
    /// because they are the same runs.</summary>
    public static double? Of(double[] a, double[] b)
    {
        double[][] samples = [.. (a.SequenceEqual(b) ? [a] : new[] { a, b }).Where(s => s.Length > 1)];
        int freedom = samples.Sum(s => s.Length - 1);
        return freedom == 0 ? null
            : StudentT.InvCDF(0, 1, freedom, 0.975) * Math.Sqrt(2 * samples.Sum(s => s.Variance() * (s.Length - 1)) / freedom);
    }

    /// <summary>Says where the noise comes from, or how to get it.</summary>
    public static string Source(ResultComparison comparison) => (comparison.HasNoise, comparison.A.Kind) switch
    {
        (true, ResultKind.Run) => "Noise: 95 % of pairs of seeds differ by less; " +
            $"runs of A: {comparison.A.Repeats.Count + 1}, of B: {comparison.B.Repeats.Count + 1}.",
        (true, _) => "Noise: the range of the knee over the seeds of a study.",
        (false, ResultKind.Run) => "The noise is unknown with one seed. Compare IDs or tags from the history, with --seeds 5.",
        (false, _) => "The noise is unknown: the knee was found with one seed, or is the same for all seeds.",
    };
}
