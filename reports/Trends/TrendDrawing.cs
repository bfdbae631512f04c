using System.Globalization;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Trends;

/// <summary>Draws the results of a trend at equal distances, with their days, their programs and where the level changes.</summary>
internal static class TrendDrawing
{
    private const double Left = 72;
    private const double Top = 34;
    private const double Bottom = 300;

    /// <summary>Returns the drawing of a trend with at least one point.</summary>
    public static string Draw(Trend trend, string finding, bool narrow)
    {
        IReadOnlyList<TrendPoint> points = trend.Points;
        int width = narrow ? 368 : 900;
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", width, (int)Bottom + 24, finding);
        ChartFrame frame = new(canvas, new Axis(-0.5, points.Count - 0.5, []), Values(trend))
        {
            Left = Left,
            Top = Top,
            Right = width - 12,
            Bottom = Bottom,
        };
        frame.DrawAxes();
        DaysAndPrograms(frame, points);
        canvas.Group("b", () =>
        {
            canvas.Path("line", points.Select((p, i) => frame.Point(i, p.Value)));
            for (int i = 0; i < points.Count && points.Count <= width / 8; i++)
                canvas.Circle("mark", frame.X(i), frame.Y(points[i].Value), 4);
        });
        foreach (int i in Enumerable.Range(0, points.Count).Where(i => points[i].IsAtLeast))
            canvas.Text("small mid halo", frame.X(i), frame.Y(points[i].Value) - 8, "≥");
        foreach (TrendLevel level in trend.Levels.Skip(1))
            canvas.Line("slo", frame.X(level.First - 0.5), Top, frame.X(level.First - 0.5), Bottom);
        return canvas.ToString();
    }

    private static Axis Values(Trend trend)
    {
        double low = trend.Points.Min(p => p.Value), high = trend.Points.Max(p => p.Value);
        // Noise of a few per cent must not look like a change.
        double span = Math.Max(high - low, 0.1 * Math.Max(Math.Abs(high), Math.Abs(low)));
        if (span == 0)
            span = 4; // All values are 0, as for lost transactions. This gives whole ticks.
        // Labels may have only two digits, so ticks are multiples of the second digit.
        double digit = Math.Pow(10, Math.Floor(Math.Log10(Math.Abs(low) + span)) - 1);
        double step = Math.Ceiling((Scale.Step(span, 4) / digit) - 1e-9) * digit;
        return Axis.InSteps(low, low + span, step) with { Label = tick => trend.Format(tick) };
    }

    private static void DaysAndPrograms(ChartFrame frame, IReadOnlyList<TrendPoint> points)
    {
        double freeBelow = Label(frame, frame.X(0), Bottom + 18, Day(points[0]), free: 0);
        double freeAbove = Label(frame, Left, Top - 12, points[0].Version, free: 0);
        for (int i = 1; i < points.Count; i++)
        {
            (TrendPoint before, TrendPoint point) = (points[i - 1], points[i]);
            if (Day(point) != Day(before))
                freeBelow = Label(frame, frame.X(i), Bottom + 18, Day(point), freeBelow);
            if ((point.Version, point.Build) == (before.Version, before.Build))
                continue;
            double between = frame.X(i - 0.5);
            frame.Canvas.Line("hair", between, Top - 6, between, Bottom);
            freeAbove = Label(frame, between, Top - 12, point.Version == before.Version ? point.Build : point.Version, freeAbove);
        }
    }

    private static string Day(TrendPoint point) => point.At.ToLocalTime().ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>Writes a label if there is room.</summary>
    /// <returns>Where the next one may begin.</returns>
    private static double Label(ChartFrame frame, double x, double y, string text, double free)
    {
        double end = x + SvgCanvas.TextWidth(text, 11);
        if (x < free || end > frame.Right + 8)
            return free;
        frame.Canvas.Text("small", x, y, text);
        return end + 8;
    }
}
