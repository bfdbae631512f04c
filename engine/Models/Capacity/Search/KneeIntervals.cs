using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;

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
    /// <param name="drawn">The interval over all draws of the uncertain inputs; null if no input is uncertain.</param>
    public static KneeEstimate Of(KneeBracket first, IReadOnlyList<KneeBracket> seeds, DrawnCapacity? drawn)
    {
        double[] lows = [.. seeds.Append(first).Select(b => b.Sustained ?? 0)];
        (double mid, double seedLow, double seedHigh) = (first.Sustained!.Value, lows.Min(), lows.Max());
        // A load just below the throughput can fail by chance, so the interval covers that throughput too.
        double refused = Math.Max(seeds.Append(first).Max(b => b.Refused ?? double.PositiveInfinity), first.Measured ?? 0);
        double low = Math.Min(drawn?.Low ?? mid, seedLow / Blur);
        double high = drawn is null ? refused * Blur : Math.Max(drawn.High, seedHigh * Blur);
        return new KneeEstimate(SteadyLoad.Rounded(low), mid, SteadyLoad.Rounded(high), seedLow, seedHigh);
    }
}
