namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>Times at equal distances. Step <c>k</c> lasts from time <c>k - 1</c> to time <c>k</c>.</summary>
/// <param name="Start">The first time, in seconds since 1970.</param>
/// <param name="Step">The distance in seconds; above 0.</param>
/// <param name="Count">The number of times.</param>
internal sealed record TimeGrid(double Start, double Step, int Count)
{
    /// <summary>The most steps that a range is cut into. Prometheus allows 11,000; more would cost time and add little.</summary>
    public const int StepsMax = 600;

    /// <summary>Prometheus keeps times in milliseconds.</summary>
    private const double Slack = 0.002;

    /// <summary>The last time.</summary>
    public double End => this[Count - 1];

    /// <summary>The time with an index.</summary>
    public double this[int index] => Start + index * Step;

    /// <summary>The step in whole seconds for a range: five scrapes, fewer in a short range, and more in a long one.</summary>
    public static double StepFor(double range, double scrapeInterval)
    {
        double interval = scrapeInterval < 0.9 ? scrapeInterval : Math.Round(scrapeInterval);
        double scrapes = Math.Max(Math.Clamp(Math.Floor(range / interval / 30), 2, 5), Math.Ceiling(range / StepsMax / interval));
        return Math.Max(1, Math.Round(scrapes * interval));
    }

    /// <summary>The multiples of a step within a range. Caches in front of Prometheus would move other times to these.</summary>
    public static TimeGrid Within(double from, double to, double step) =>
        new(Math.Ceiling(from / step) * step, step, (int)Math.Max(0, Math.Floor(to / step) - Math.Ceiling(from / step) + 1));

    /// <summary>The seconds between the scrapes of the node that is scraped least often; null if no node has two.</summary>
    /// <param name="counts">For each node, the number of its scrapes in each step that has any.</param>
    public static double? ScrapeInterval(IEnumerable<RangeSeries> counts)
    {
        List<(double Interval, int Points)> nodes = [];
        foreach (RangePoint[] points in counts.Select(s => s.Values).Where(v => v.Length > 1))
        {
            double[] distances = [.. points.Zip(points.Skip(1), (a, b) => b.Time - a.Time)];
            double usualDistance = Median(distances), usualCount = Median(points.Select(p => p.Value));
            // Gaps, and the steps at their edges, would make it look longer.
            int[] whole = [.. Enumerable.Range(0, distances.Length)
                .Where(i => distances[i] <= 2 * usualDistance && points[i + 1].Value >= usualCount - 1)];
            double interval = whole.Sum(i => distances[i]) / whole.Sum(i => points[i + 1].Value);
            if (interval > 0 && double.IsFinite(interval))
                nodes.Add((interval, points.Length));
        }
        int most = nodes.Count == 0 ? 0 : nodes.Max(n => n.Points);
        return most == 0 ? null : nodes.Where(n => n.Points >= Math.Min(most, 5)).Max(n => n.Interval);
    }

    /// <summary>The middle one of the values that are not NaN; NaN if there is none.</summary>
    public static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Where(v => !double.IsNaN(v)).Order()];
        return sorted.Length == 0 ? double.NaN : sorted[sorted.Length / 2];
    }

    /// <summary>The value of a series at each time; NaN where it has none.</summary>
    /// <param name="series">The series.</param>
    /// <param name="fold">Joins the values within a step, for a series with finer steps; null to ignore those before its end.</param>
    public double[] Values(RangeSeries series, Func<double, double, double>? fold = null)
    {
        double[] values = new double[Count];
        Array.Fill(values, double.NaN);
        foreach (RangePoint point in series.Values)
        {
            double position = Math.Ceiling((point.Time - Start - Slack) / Step);
            if (position < 0 || position >= Count || double.IsNaN(point.Value))
                continue;
            int index = (int)position;
            if (fold is not null)
                values[index] = double.IsNaN(values[index]) ? point.Value : fold(values[index], point.Value);
            else if (Math.Abs(point.Time - this[index]) <= Slack)
                values[index] = point.Value;
        }
        return values;
    }

    /// <summary>The range, for messages.</summary>
    public override string ToString() => $"from {MomentText.Of(Start)} to {MomentText.Of(End)}";
}
