using Aurigraph.Capacity.Search;
using Aurigraph.Units;
using MathNet.Numerics.Distributions;

namespace Aurigraph.Capacity.Draws;

/// <summary>The 90 % interval of the knee, from many closed forms and a few simulations. Each simulation gives a ratio of simulated knee to
/// closed form. Every draw is combined with every ratio that a further simulation may show (smearing, Duan 1983). These ratios are
/// predicted with Student's t from the logarithms of the known ones, because a few ratios do not show their own tails. The method assumes
/// that the ratio does not depend on the closed form.</summary>
/// <param name="Low">5th percentile.</param>
/// <param name="Median">Median.</param>
/// <param name="High">95th percentile.</param>
/// <param name="Draws">Number of closed forms drawn.</param>
/// <param name="IsSettled">Whether low, median and high were stable when the number of draws last doubled.</param>
public sealed record DrawInterval(double Low, double Median, double High, int Draws, bool IsSettled)
{
    /// <summary>Initial number of draws.</summary>
    public const int DrawsMin = 128;

    /// <summary>Largest number of draws.</summary>
    public const int DrawsMax = 2048;

    private const int PredictedRatios = 20;
    private const double Precision = 0.02;

    /// <summary>Doubles the number of draws until low, median and high change by less than 2 %.</summary>
    /// <param name="closedForm">Returns the closed form of a draw; NaN for an invalid draw.</param>
    /// <param name="ratios">Ratios of simulated knee to closed form; empty when nothing was simulated.</param>
    /// <param name="byChance">The same ratios for several seeds with equal inputs, which show the effect of chance alone. Empty when
    /// unknown.</param>
    public static DrawInterval Find(Func<int, double> closedForm, IReadOnlyList<double> ratios, IReadOnlyList<double>? byChance = null)
    {
        double[] predicted = Predicted(ratios, byChance ?? []);
        List<double> forms = [];
        DrawInterval now = new(0, 0, 0, 0, false);
        for (int count = DrawsMin; count <= DrawsMax && !now.IsSettled; count *= 2)
        {
            while (forms.Count < count)
                forms.Add(closedForm(forms.Count));
            DrawInterval next = Of(forms, predicted);
            now = next with { IsSettled = now.Draws > 0 && Near(now.Low, next.Low) && Near(now.Median, next.Median)
                && Near(now.High, next.High) };
        }
        return now;
    }

    private static DrawInterval Of(List<double> forms, double[] predicted)
    {
        double[] valid = [.. forms.Where(double.IsFinite)];
        double[] all = predicted.Length == 0 ? valid : [.. valid.SelectMany(f => predicted.Select(r => f * r))];
        return all.Length == 0 ? new DrawInterval(0, 0, 0, forms.Count, false)
            : new DrawInterval(Quantile.Of(all, 0.05), Quantile.Median(all), Quantile.Of(all, 0.95),
                forms.Count, false);
    }

    /// <summary>Predicts ratios of further simulations, as quantiles with equal weight. They do not exceed 1, or the largest known ratio if
    /// that is above 1, because a knee does not exceed its closed form. Inputs and chance together cannot spread the ratios less than
    /// chance alone. If a few ratios suggest that, both samples are pooled.</summary>
    private static double[] Predicted(IReadOnlyList<double> ratios, IReadOnlyList<double> byChance)
    {
        if (ratios.Count < 3 || ratios.Any(r => r <= 0))
            return [.. ratios];
        double[] logarithms = [.. ratios.Select(r => Math.Log(r))];
        double mean = logarithms.Average();
        (double squares, int freedom) = (Squares(logarithms), ratios.Count - 1);
        (double chance, int freedomOfChance) =
            (Squares([.. byChance.Where(r => r > 0).Select(r => Math.Log(r))]), byChance.Count(r => r > 0) - 1);
        if (freedomOfChance > 0 && chance / freedomOfChance > squares / freedom)
            (squares, freedom) = (squares + chance, freedom + freedomOfChance);
        double spread = Math.Sqrt(squares / freedom * (1 + (1.0 / ratios.Count)));
        double most = Math.Max(1, ratios.Max());
        return [.. Enumerable.Range(0, PredictedRatios).Select(i => StudentT.InvCDF(0, 1, freedom, (i + 0.5) / PredictedRatios))
            .Select(t => Math.Min(most, Math.Exp(mean + (spread * t))))];
    }

    private static double Squares(double[] values) =>
        values.Length == 0 ? 0 : values.Sum(v => (v - values.Average()) * (v - values.Average()));

    private static bool Near(double before, double now) => Math.Abs(now - before) <= Precision * Math.Abs(now);
}
