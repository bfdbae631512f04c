using Aurigraph.Reports.Comparison;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Reports.Trends;

/// <summary>Finds where a series changes its level. The series is split where the ranks on both sides differ most (Pettitt 1979, with each
/// split weighted by its standard deviation). The split counts if fewer than 1 % of random orders of the same values have one as clear, and
/// the medians differ by at least 1 %. Both sides are then searched in the same way.
/// <para>That test needs several values on both sides. So a jump also counts at once where the program or the scenario was edited, if it is
/// at least 5 % and more than twice the range of the values on either side.</para></summary>
internal static class ChangePoints
{
    private const int Orders = 999;
    private const double ChanceMax = 0.01;
    private const double JumpMin = 0.05;

    /// <summary>Returns the index of the first value after each change, in ascending order.</summary>
    /// <param name="values">The series.</param>
    /// <param name="edits">Index of the first value after each edit of the program or the scenario, in ascending order.</param>
    public static IReadOnlyList<int> Find(double[] values, int[] edits)
    {
        SortedSet<int> changes = [.. Shifts(values)];
        foreach ((int at, int next) in edits.Zip(edits.Skip(1).Append(values.Length)))
        {
            double[] before = values[changes.LastOrDefault(c => c < at)..at], after = values[at..next];
            double jump = Math.Abs(after.Median() - before.Median());
            if (jump >= JumpMin * Math.Abs(before.Median()) && jump > 2 * Math.Max(before.Max() - before.Min(), after.Max() - after.Min()))
                changes.Add(at);
        }
        return [.. changes];
    }

    private static IReadOnlyList<int> Shifts(ReadOnlySpan<double> values) =>
        Split(values) is { } at ? [.. Shifts(values[..at]), at, .. Shifts(values[at..]).Select(later => at + later)] : [];

    private static int? Split(ReadOnlySpan<double> values)
    {
        if (values.Length < 2)
            return null;
        double[] ranks = Statistics.Ranks(values.ToArray(), RankDefinition.Average);
        (int at, double found) = Clearest(ranks);
        double before = values[..at].ToArray().Median(), after = values[at..].ToArray().Median();
        if (Math.Abs(after - before) < ResultComparison.Tolerance * Math.Abs(before) || after == before)
            return null;
        // The same series must always give the same answer.
        var random = new Random(1);
        int asClear = 0;
        for (int order = 0; order < Orders; order++)
        {
            random.Shuffle(ranks);
            if (Clearest(ranks).Difference >= found * (1 - 1e-9))
                asClear++;
        }
        return (asClear + 1.0) / (Orders + 1) <= ChanceMax ? at : null;
    }

    /// <summary>The split with the greatest difference in ranks, in standard deviations up to a constant factor.</summary>
    private static (int At, double Difference) Clearest(ReadOnlySpan<double> ranks)
    {
        (int At, double Difference) clearest = (1, -1);
        double sum = 0, mean = (ranks.Length + 1) / 2.0;
        for (int at = 1; at < ranks.Length; at++)
        {
            sum += ranks[at - 1];
            double difference = Math.Abs(sum - at * mean) / Math.Sqrt((double)at * (ranks.Length - at));
            if (difference > clearest.Difference)
                clearest = (at, difference);
        }
        return clearest;
    }
}
