using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Combines the results of several searches into a knee with its intervals. An interval is never narrower than the resolution of
/// the search.</summary>
public static class KneeIntervals
{
    /// <summary>Resolution of the search: rates within this factor of a knee cannot be told apart.</summary>
    private const double Blur = 1.01;

    /// <summary>Computes the knee and its intervals.</summary>
    /// <param name="first">Bracket of the first seed with the inputs as stated. Both ends are known.</param>
    /// <param name="seeds">Brackets of the other seeds with the inputs as stated.</param>
    /// <param name="draws">Brackets of seeds with drawn costs; empty when no cost is uncertain.</param>
    public static KneeEstimate Of(KneeBracket first, IReadOnlyList<KneeBracket> seeds, IReadOnlyList<KneeBracket> draws)
    {
        double[] lows = [.. seeds.Append(first).Select(b => b.Sustained ?? 0)];
        double[] highs = [.. seeds.Append(first).Select(b => b.Refused ?? double.PositiveInfinity)];
        double mid = first.Sustained!.Value;
        double low = Math.Min(draws.Count == 0 ? lows.Min() : Quantile.Of(draws.Select(d => d.Sustained ?? 0), 0.05), mid);
        // A load just below the throughput can fail by chance, so the interval covers that throughput too.
        double high = Math.Max(
            draws.Count == 0 ? highs.Max() : Quantile.Of(draws.Select(d => d.Refused ?? double.PositiveInfinity), 0.95),
            Math.Max(first.Refused ?? mid, first.Measured ?? 0));
        return new KneeEstimate(SteadyLoad.Rounded(low / Blur), mid, SteadyLoad.Rounded(high * Blur), lows.Min(), lows.Max());
    }

    /// <summary>Replaces the interval over simulated draws by the interval over all draws of the uncertain inputs.</summary>
    /// <param name="knee">The knee from simulations.</param>
    /// <param name="drawn">The result of all draws; null when no input is uncertain.</param>
    public static KneeEstimate Over(KneeEstimate knee, DrawnCapacity? drawn) => drawn is null ? knee
        : knee with { Low = SteadyLoad.Rounded(Math.Min(drawn.Low, knee.SeedLow / Blur)),
            High = SteadyLoad.Rounded(Math.Max(drawn.High, knee.SeedHigh * Blur)) };
}
