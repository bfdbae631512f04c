namespace Aurigraph.Capacity.SteadyStates;

/// <summary>Finds the warm-up phase at the start of a series with MSER-5 (K. P. White, An effective truncation heuristic for bias reduction
/// in simulation output, 1997). It averages groups of five observations and picks the cut in the first half that minimises the squared
/// standard error of the remainder. If the mean before the cut is close to the mean after it, there is no warm-up phase: in a settled
/// series the position of the cut is random.</summary>
public static class WarmupCut
{
    private const int BatchSize = 5;
    private const double OtherMean = 0.1;

    /// <summary>Returns how many observations to discard. A best cut at the end of the first half means that the series has not
    /// settled.</summary>
    /// <param name="series">Observations at equal intervals. A missing one is replaced by the value before it.</param>
    /// <param name="tolerance">Means that differ by at most this much count as equal. Not negative.</param>
    /// <param name="cut">Number of observations to discard, a multiple of five.</param>
    /// <returns>False when the best cut is the last one of the first half, or when there are too few observations.</returns>
    public static bool TryFind(IReadOnlyList<double?> series, double tolerance, out int cut)
    {
        List<double> means = Means(series);
        cut = 0;
        if (means.Count < 4)
            return false;
        double best = double.PositiveInfinity;
        int bestCut = 0;
        int last = means.Count / 2;
        for (int d = 0; d <= last; d++)
        {
            double error = SquaredError(means, d);
            if (error < best)
                (best, bestCut) = (error, d);
        }
        if (bestCut == 0 || IsAlike(means, bestCut, tolerance))
            return true;
        cut = bestCut * BatchSize;
        return bestCut < last;
    }

    private static bool IsAlike(List<double> means, int cut, double tolerance)
    {
        double rest = means.Skip(cut).Average();
        return Math.Abs(means.Take(cut).Average() - rest) <= Math.Max(OtherMean * rest, tolerance);
    }

    private static double SquaredError(List<double> means, int from)
    {
        int count = means.Count - from;
        double mean = 0;
        for (int i = from; i < means.Count; i++)
            mean += means[i];
        mean /= count;
        double squares = 0;
        for (int i = from; i < means.Count; i++)
            squares += (means[i] - mean) * (means[i] - mean);
        return squares / ((double)count * count);
    }

    private static List<double> Means(IReadOnlyList<double?> series)
    {
        List<double> means = [];
        double last = series.FirstOrDefault(v => v is not null) ?? 0;
        for (int i = 0; i + BatchSize <= series.Count; i += BatchSize)
        {
            double sum = 0;
            for (int k = i; k < i + BatchSize; k++)
            {
                last = series[k] ?? last;
                sum += last;
            }
            means.Add(sum / BatchSize);
        }
        return means;
    }
}
