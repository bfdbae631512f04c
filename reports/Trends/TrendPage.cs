using System.Globalization;
using System.Text;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Trends;

/// <summary>Renders a trend as a page: a single file without scripts.</summary>
public static class TrendPage
{
    /// <summary>What each such page has near its start, so that no other file is replaced.</summary>
    public const string Mark = ": trend · Aurigraph.Sim</title>";

    private const double Left = 72;
    private const double Top = 34;
    private const double Bottom = 300;

    /// <summary>The page as text. Equal input gives equal text.</summary>
    public static string Render(Trend trend)
    {
        ArgumentNullException.ThrowIfNull(trend);
        StringBuilder html = new();
        PageFrame.Open(html, $"{trend.Metric} of {trend.Scenario}: trend", ["page.css", "capacity.css"]);
        html.Append("<header><span><b>Aurigraph.Sim</b> trend</span><span>").Append(Html.Escape(trend.Scenario))
            .Append("</span></header>\n<main>\n<h1 class=\"verdict\">").Append(Html.Prose(Sentence(trend))).Append("</h1>\n");
        foreach (string change in trend.Changes)
            html.Append("<p class=\"beneath\">").Append(Html.Prose(change)).Append("</p>\n");
        html.Append("<section>\n<figure>\n").Append(Html.Heading($"{trend.Metric} of {trend.Scenario}",
                "One point per result, in the order of recording; grey lines: the program changed; dotted lines: the level changed"))
            .Append(Draw(trend, narrow: false)).Append(Draw(trend, narrow: true)).Append("</figure>\n</section>\n<section>\n")
            .Append(TableHtml.Render(Table(trend))).Append("</section>\n</main>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    private static string Sentence(Trend trend) => trend.Levels.Count == 1
        ? $"{trend.Metric} is {trend.Format(trend.Levels[0])}, " +
            $"with no clear change in {NumberFormat.Plural(trend.Points.Count, "result")}."
        : $"{trend.Metric} is now {trend.Format(trend.Levels[^1])}, and was {trend.Format(trend.Levels[^2])}.";

    private static ReportTable Table(Trend trend) => new("results", NumberFormat.Plural(trend.Points.Count, "result"), "The newest first",
        [new("ID", ColumnKind.Head), new("Date"), new("Version"), new("Build", ColumnKind.Code), new("Seed", ColumnKind.Number),
            new(trend.Metric, ColumnKind.Strong)],
        [.. trend.Points.Reverse().Select(p => new[] { p.Id.ToString(CultureInfo.InvariantCulture), TrendText.Date(p), p.Version, p.Build,
            p.Seed.ToString(CultureInfo.InvariantCulture), trend.Format(p) })]);

    private static string Draw(Trend trend, bool narrow)
    {
        IReadOnlyList<TrendPoint> points = trend.Points;
        int width = narrow ? 368 : 900;
        double right = width - 12, low = points.Min(p => p.Value), high = points.Max(p => p.Value);
        // Noise of a few per cent must not look like a change.
        double span = Math.Max(high - low, 0.1 * Math.Max(Math.Abs(high), Math.Abs(low)));
        if (span == 0)
            span = 4; // All values are 0, as for lost transactions. This gives whole ticks.
        // Labels may have only two digits, so ticks are multiples of the second digit.
        double digit = Math.Pow(10, Math.Floor(Math.Log10(Math.Abs(low) + span)) - 1);
        double step = Math.Ceiling(Scale.Step(span, 4) / digit - 1e-9) * digit;
        double bottom = Math.Floor(low / step) * step, top = Math.Ceiling((low + span) / step) * step;
        double X(int index) => points.Count == 1 ? (Left + right) / 2 : Left + 10 + (right - Left - 20) * index / (points.Count - 1);
        double Y(double value) => Bottom - (value - bottom) / (top - bottom) * (Bottom - Top);
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", width, (int)Bottom + 24, Sentence(trend));
        for (int tick = 0; bottom + tick * step <= top + step / 2; tick++)
        {
            double value = bottom + tick * step;
            canvas.Line(tick == 0 ? "axis" : "grid", Left, Y(value), right, Y(value));
            canvas.Text("small end", Left - 6, Y(value) + 4, trend.Format(value));
        }
        double free = 0, freeAbove = 0;
        for (int i = 0; i < points.Count; i++)
        {
            if (i == 0 || Day(points[i]) != Day(points[i - 1]))
                free = Label(canvas, X(i), Bottom + 18, Day(points[i]), free, right);
            if (i > 0 && (points[i].Version, points[i].Build) == (points[i - 1].Version, points[i - 1].Build))
                continue;
            if (i > 0)
                canvas.Line("hair", (X(i - 1) + X(i)) / 2, Top - 6, (X(i - 1) + X(i)) / 2, Bottom);
            string program = i > 0 && points[i].Version == points[i - 1].Version ? points[i].Build : points[i].Version;
            freeAbove = Label(canvas, i == 0 ? Left : (X(i - 1) + X(i)) / 2, Top - 12, program, freeAbove, right);
        }
        canvas.Group("b", () =>
        {
            canvas.Path("line", points.Select((p, i) => ((double, double)?)(X(i), Y(p.Value))));
            for (int i = 0; i < points.Count && points.Count <= width / 8; i++)
                canvas.Circle("mark", X(i), Y(points[i].Value), 4);
        });
        foreach (int i in Enumerable.Range(0, points.Count).Where(i => points[i].IsAtLeast))
            canvas.Text("small mid halo", X(i), Y(points[i].Value) - 8, "≥");
        foreach (TrendLevel level in trend.Levels.Skip(1))
            canvas.Line("slo", (X(level.First - 1) + X(level.First)) / 2, Top, (X(level.First - 1) + X(level.First)) / 2, Bottom);
        return canvas.ToString();
    }

    private static string Day(TrendPoint point) => point.At.ToLocalTime().ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>Writes a label if there is room.</summary>
    /// <returns>Where the next one may begin.</returns>
    private static double Label(SvgCanvas canvas, double x, double y, string text, double free, double right)
    {
        double end = x + SvgCanvas.TextWidth(text, 11);
        if (x < free || end > right + 8)
            return free;
        canvas.Text("small", x, y, text);
        return end + 8;
    }
}
