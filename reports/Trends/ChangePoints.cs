using Aurigraph.Reports.Comparison;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Reports.Trends;

/// <summary>Finds where a series changes its level. It has a shift if the cumulative sum of its centred ranks spans a wider range than
/// in 99 % of random orders (a CUSUM permutation test). It is then split by least squares, because ranks would misplace a large step. Both
/// sides are searched in the same way. A shift counts if the medians beside it differ by at least 1 %.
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
        SortedSet<int> changes = [];
        IReadOnlyList<int> shifts = Shifts(values);
        foreach ((int at, int next) in shifts.Zip(shifts.Skip(1).Append(values.Length)))
        {
            double before = values[changes.Max..at].Median();
            if (Math.Abs(values[at..next].Median() - before) > ResultComparison.Tolerance * Math.Abs(before))
                changes.Add(at);
        }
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
        double found = RangeOfSums(ranks);
        // The same series must always give the same answer.
        var random = new Random(1);
        int asClear = 0;
        for (int order = 0; order < Orders; order++)
        {
            random.Shuffle(ranks);
            if (RangeOfSums(ranks) >= found)
                asClear++;
        }
        return (asClear + 1.0) / (Orders + 1) <= ChanceMax ? Clearest(values.ToArray()) : null;
    }

    private static double RangeOfSums(double[] ranks)
    {
        double sum = 0, low = 0, high = 0;
        foreach (double rank in ranks)
        {
            sum += rank - (ranks.Length + 1) / 2.0;
            (low, high) = (Math.Min(low, sum), Math.Max(high, sum));
        }
        return high - low;
    }

    /// <summary>The split that leaves the least squared error around the means of both sides.</summary>
    private static int Clearest(double[] values)
    {
        (int At, double Difference) clearest = (1, -1);
        double sum = 0, mean = values.Average();
        for (int at = 1; at < values.Length; at++)
        {
            sum += values[at - 1] - mean;
            double difference = Math.Abs(sum) / Math.Sqrt((double)at * (values.Length - at));
            if (difference > clearest.Difference)
                clearest = (at, difference);
        }
        return clearest.At;
    }
}
