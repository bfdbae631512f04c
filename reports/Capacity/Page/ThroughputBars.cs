using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws what each scenario sustains as planned, and its recommended load, against its planned load. The length of a bar is
/// proportional to its figure, even if that leaves only a sliver.</summary>
internal static class ThroughputBars
{
    /// <summary>In pixels.</summary>
    public const int BarHeight = 14;

    private const int Width = 368;
    private const int Left = 78;
    private const int Right = Width - 52;
    private const int RowsApart = 12;

    /// <summary>Returns the chart.</summary>
    public static Chart Of(StudyView view) =>
        new("Throughput against the planned load", "Transactions per second", _ => Draw(view));

    /// <summary>The drawing, which fits every page.</summary>
    public static SvgCanvas Draw(StudyView view)
    {
        IReadOnlyList<ScenarioView> rows = view.Charted;
        double? Advised(ScenarioView scenario) => Advice.For(view.Study, scenario)?.Tps;
        string? second = rows.Any(s => Advised(s) is not null) ? "recommended" : null;
        Legend legend = LegendOf(second, rows.Any(s => s.Need > 0), rows.Any(s => LiveTps(s) > 0));
        int top = legend.Height + 8, rowHeight = (2 * BarHeight) + RowsApart, bottom = top + (rows.Count * rowHeight);
        string described = string.Join("; ", rows.Select(s => Described(s, Advised(s))));
        var canvas = new SvgCanvas("figures", Width, bottom + 22, $"Throughput: {described}");
        Axis axis = AxisOf(rows.SelectMany(s => new[] { StudyView.Sustained(s.Capacity), Advised(s) ?? 0, s.Need, LiveTps(s) }));
        ChartFrame frame = new(canvas, axis) { Left = Left, Top = top, Right = Right, Bottom = bottom };
        legend.Draw(canvas, 0, 0);
        frame.DrawAxes();
        foreach ((int index, ScenarioView scenario) in rows.Index())
            Row(frame, scenario, Advised(scenario), top + ((index + 0.5) * rowHeight));
        return canvas;
    }

    /// <summary>The highest load, corrected by the error that its projection had under overload; 0 without a live run. The committed rate
    /// itself belongs to another load and to other cores than the bar does.</summary>
    private static double LiveTps(ScenarioView scenario) => scenario.Capacity.Confirmation?.Overload is { ProjectedTps: > 0 } run
        ? StudyView.Sustained(scenario.Capacity) / (1 + run.Error) : 0;

    /// <summary>Draws a triangle that points down at a place.</summary>
    private static void MarkLive(SvgCanvas canvas, double x, double y) => canvas.Polygon("f6", [(x, y), (x - 5, y - 8), (x + 5, y - 8)]);

    private static string Described(ScenarioView scenario, double? advised) =>
        $"{scenario.Label} {LoadWords.About(StudyView.Sustained(scenario.Capacity))} TPS as planned"
        + (advised is { } tps ? $", {NumberFormat.Count(tps)} recommended" : "");

    /// <summary>The legend of the marks that a chart has. Its second bars have a name, or there are none.</summary>
    public static Legend LegendOf(string? second, bool hasNeed, bool hasLive)
    {
        List<Legend.Entry> entries = [Legend.Swatch("f2", "limit as planned")];
        if (hasNeed)
            entries.Add(new Legend.Entry("target", 4, (canvas, x, y) => canvas.Line("limit over", x + 2, y - 5.5, x + 2, y + 5.5)));
        if (second is not null)
            entries.Add(Legend.Swatch("best", second));
        if (hasLive)
            entries.Add(new Legend.Entry("real nodes", 10, (canvas, x, y) => MarkLive(canvas, x + 5, y + 4)));
        return new Legend(entries, Width);
    }

    /// <summary>From zero to the highest of some loads.</summary>
    public static Axis AxisOf(IEnumerable<double> figures) => Axis.UpTo(figures.Where(double.IsFinite).Append(1).Max(), steps: 4) with
    {
        Label = tick => tick > 0 ? NumberFormat.Short(tick) : "0",
    };

    private static void Row(ChartFrame frame, ScenarioView scenario, double? advised, double middle)
    {
        frame.Canvas.Text("", 0, middle + 4, scenario.RowName);
        double written = StudyView.Sustained(scenario.Capacity);
        if (advised is { } recommended)
        {
            Bar(frame, "f2", written, middle - BarHeight, scenario.Need);
            Bar(frame, "best", recommended, middle + 1, scenario.Need);
        }
        else
        {
            Bar(frame, "f2", written, middle - (BarHeight / 2.0), scenario.Need);
        }
        if (LiveTps(scenario) is > 0 and double live)
        {
            double barTop = middle - (advised is null ? BarHeight / 2.0 : BarHeight);
            MarkLive(frame.Canvas, frame.X(live), barTop + 2);
        }
        if (scenario.Need <= 0)
            return;
        double x = frame.X(scenario.Need);
        frame.Canvas.Line("limit over", x, middle - BarHeight - 2, x, middle + BarHeight + 3);
        frame.Canvas.Text("bad end", Width, middle + 4, NumberFormat.Short(scenario.Need));
    }

    /// <summary>The label follows the bar, unless the bar has room for it or the line of the planned load is in the way. A load that is
    /// unknown is null, and must not look like a load of zero.</summary>
    public static void Bar(ChartFrame frame, string css, double? tps, double top, double need)
    {
        string label = tps switch
        {
            null => "no figure",
            <= 0 => "none",
            { } load => css == "best" ? NumberFormat.Count(load) : LoadWords.About(load),
        };
        double end = tps > 0 ? frame.X(tps.Value) : frame.Left, width = SvgCanvas.TextWidth(label);
        frame.Canvas.Rectangle(css, frame.Left, top, end - frame.Left, BarHeight);
        double mark = need > 0 ? frame.X(need) : double.PositiveInfinity;
        double inside = mark < end && mark > end - width - 8 ? mark : end;
        if (inside - frame.Left > width + 8)
            frame.Canvas.Text(css == "best" ? "end on-dark" : "end on-pale", inside - 4, top + BarHeight - 3, label);
        else
            frame.Canvas.Text("strong halo", (mark < end + width + 8 ? Math.Max(end, mark) : end) + 4, top + BarHeight - 3, label);
    }
}
