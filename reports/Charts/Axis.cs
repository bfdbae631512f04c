namespace Aurigraph.Reports.Charts;

/// <summary>An axis of a drawing: its range, and which values get a tick with which label. <paramref name="Low"/> is below
/// <paramref name="High"/>, and the ticks rise within that range.</summary>
internal sealed record Axis(double Low, double High, IReadOnlyList<double> Ticks)
{
    private const double LinearRatioMax = 40;

    /// <summary>What the axis shows, with the unit; may be empty.</summary>
    public string Title { get; init; } = "";

    /// <summary>The label of a tick. An empty one is left out.</summary>
    public Func<double, string> Label { get; init; } = Scale.Label;

    /// <summary>Whether equal ratios have equal lengths. The range is then above zero.</summary>
    public bool IsLogarithmic { get; private init; }

    /// <summary>From zero to the first round number that is at least <paramref name="max"/>, in at most so many steps.</summary>
    public static Axis FromZero(double max, int steps)
    {
        double[] ticks = Scale.Linear(max, steps);
        return new Axis(0, ticks[^1], ticks);
    }

    /// <summary>From zero to just beyond <paramref name="max"/>, so that the data fills the axis.</summary>
    public static Axis UpTo(double max, int steps)
    {
        double high = max > 0 ? max * 1.02 : 1;
        return new Axis(0, high, [.. Scale.Linear(max, steps).Where(tick => tick <= high)]);
    }

    /// <summary>The multiples of a step that enclose a range; at least two.</summary>
    public static Axis InSteps(double low, double high, double step)
    {
        double first = Math.Floor((low / step) + 1e-9), last = Math.Max(first + 1, Math.Ceiling((high / step) - 1e-9));
        double[] ticks = [.. Enumerable.Range(0, (int)(last - first) + 1).Select(i => (first + i) * step)];
        return new Axis(ticks[0], ticks[^1], ticks);
    }

    /// <summary>Reaches equally far to both sides of zero.</summary>
    public static Axis AroundZero(double max)
    {
        double end = Scale.Linear(max, 2)[^1];
        return new Axis(-end, end, [-end, -end / 2, 0, end / 2, end]);
    }

    /// <summary>Logarithmic between the round numbers that enclose a range, in about so many steps at most.</summary>
    public static Axis Logarithmic(double low, double high, int steps = 1_000)
    {
        double[] ticks = Scale.Logarithmic(low, high);
        int every = 1 + ((ticks.Length - 1) / (steps + 1));
        return new Axis(ticks[0], ticks[^1], [.. ticks.Where((_, i) => i % every == 0)]) { IsLogarithmic = true };
    }

    /// <summary>Logarithmic from the power of ten below a range to just beyond its end, with a tick at each power of ten.</summary>
    public static Axis InPowersOfTen(double low, double high)
    {
        int first = (int)Math.Floor(Math.Log10(low)), last = Math.Max(first + 1, (int)Math.Floor(Math.Log10(high * 1.3)));
        double[] ticks = [.. Enumerable.Range(first, last - first + 1).Select(power => Math.Pow(10, power))];
        return new Axis(ticks[0], Math.Max(ticks[^1], high * 1.05), ticks) { IsLogarithmic = true };
    }

    /// <summary>An axis for several series: linear, unless the smallest series would end within its first fortieth.</summary>
    /// <param name="maxima">The largest value of each series, positive; at least one.</param>
    /// <param name="minimum">The smallest value of all series, positive.</param>
    /// <param name="steps">Largest number of steps between ticks.</param>
    public static Axis ForSeries(IReadOnlyList<double> maxima, double minimum, int steps) =>
        maxima.Max() / maxima.Min() > LinearRatioMax ? Logarithmic(minimum, maxima.Max(), steps) : UpTo(maxima.Max(), steps);

    /// <summary>Whether a value is within the range.</summary>
    public bool Contains(double value) => value >= Low && value <= High;

    /// <summary>The coordinate of a value, if the axis runs between two coordinates. A value outside the range is at its end.</summary>
    public double Place(double value, double from, double to)
    {
        double inside = Math.Clamp(value, Low, High);
        double share = IsLogarithmic ? Math.Log(inside / Low) / Math.Log(High / Low) : (inside - Low) / (High - Low);
        return from + (share * (to - from));
    }
}
