using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>How fast a limited quantity fills up, and how long the load can last because of it.</summary>
/// <param name="Series">The quantity that fills up.</param>
/// <param name="BytesPerSecond">Its growth, positive.</param>
/// <param name="SecondsToFull">Time from the start of the window until it is full, not negative.</param>
public sealed record FillTrend(FillSeries Series, double BytesPerSecond, double SecondsToFull)
{
    /// <summary>For quantities that level off, growth is extrapolated over at most this many windows.</summary>
    private const double WindowsAhead = 10;

    /// <summary>Into how many parts a window is divided.</summary>
    internal const int SegmentCount = 6;

    /// <summary>Whether a longer window may change the result: the lower end of the growth is less than half of its estimate.</summary>
    public bool IsDoubtful { get; private init; }

    /// <summary>Returns the quantity that is full first; null when none fills up.</summary>
    /// <param name="series">All observed quantities.</param>
    /// <param name="from">Number of samples before the window.</param>
    /// <param name="step">Seconds from one sample to the next.</param>
    public static FillTrend? First(IReadOnlyList<FillSeries> series, int from, double step) =>
        series.Select(s => Of(s, from, step)).OfType<FillTrend>().MinBy(t => t.SecondsToFull);

    /// <summary>Returns the trend of one quantity, or null when it does not fill up. It fills up when the minimum of each sixth of the
    /// window grows with 95 % confidence. Quantities that rise and fall, such as compaction work that is always completed, return to the
    /// same minimum.</summary>
    private static FillTrend? Of(FillSeries series, int from, double step)
    {
        double[] used = [.. series.Used.Skip(from)];
        if (used.Length < SegmentCount)
            return null;
        double[] least = Least(used);
        var trend = BacklogTrend.Of(least, step * used.Length / SegmentCount);
        if (trend.Low <= 0)
            return null;
        double seconds = Math.Max(0, series.Room - least[0]) / trend.Slope;
        return series.LevelsOff && seconds > WindowsAhead * used.Length * step
            ? null : new FillTrend(series, trend.Slope, seconds) { IsDoubtful = trend.Low < trend.Slope / 2 };
    }

    /// <summary>Whether a quantity never returned to zero in the second half of the window. That is too little to prove growth, but a
    /// reason to use a longer window. The first half may begin before anything has filled.</summary>
    /// <param name="series">All observed quantities.</param>
    /// <param name="from">Number of samples before the window.</param>
    public static bool MayBeGrowing(IReadOnlyList<FillSeries> series, int from) => series.Any(s =>
        !s.LevelsOff && s.Used.Count - from >= SegmentCount && s.Used.Skip((from + s.Used.Count) / 2).Min() > 0);

    /// <summary>The minimum of each sixth of the window.</summary>
    internal static double[] Least(double[] used) =>
        [.. Enumerable.Range(0, SegmentCount).Select(i =>
            used[(i * used.Length / SegmentCount)..((i + 1) * used.Length / SegmentCount)].Min())];
}
