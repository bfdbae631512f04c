using Aurigraph.Capacity.Search;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Draws;

/// <summary>Estimates how much the 90 % interval would narrow if an input were known. It reuses existing draws: they are divided into
/// slices by the input, and the mean interval width of a slice is compared with that of random slices of the same size, because an interval
/// over few draws is always narrower.</summary>
internal static class ValueOfInformation
{
    private const int Slices = 8;

    /// <summary>Expected width if the input were known, divided by the present width; at most 1.</summary>
    /// <param name="values">Results of the draws; NaN for invalid ones.</param>
    /// <param name="shares">The quantile of the input in each draw.</param>
    /// <param name="seed">Seed of the random slices.</param>
    public static double WidthRatio(IReadOnlyList<double> values, IReadOnlyList<double> shares, ulong seed)
    {
        int[] valid = [.. Enumerable.Range(0, values.Count).Where(i => double.IsFinite(values[i]))];
        if (valid.Length < Slices * 4)
            return 1;
        SeededGenerator generator = new SeededGenerator(seed).Derive("slices");
        double[] random = [.. valid.Select(_ => generator.NextDouble())];
        double apart = MeanWidth([.. valid.OrderBy(i => shares[i]).Select(i => values[i])]);
        double mixed = MeanWidth([.. Enumerable.Range(0, valid.Length).OrderBy(i => random[i]).Select(i => values[valid[i]])]);
        return mixed > 0 ? Math.Clamp(apart / mixed, 0, 1) : 1;
    }

    private static double MeanWidth(double[] sorted) => sorted.Chunk((sorted.Length + Slices - 1) / Slices)
        .Average(slice => Quantile.Of(slice, 0.95) - Quantile.Of(slice, 0.05));
}
