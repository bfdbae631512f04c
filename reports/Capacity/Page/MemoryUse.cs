using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws the memory of the fullest container against its limit: for the documents' own settings, the scenario as planned and the
/// recommended design. Without a recommended design, it draws every scenario.</summary>
internal static class MemoryUse
{
    private const int Width = 368;
    private const int Left = 98;
    private const int Right = Width - 108;
    private const int BarHeight = 16;
    private const int RowHeight = 40;

    /// <summary>Returns the chart.</summary>
    public static Chart Of(StudyView view) => new("Memory against each container’s limit",
        $"Fullest container{(view.Advice is { } advice ? $" of {advice.Scenario.Label}" : "")}, at 70 % of the highest load",
        _ => Draw(view));

    /// <summary>The drawing, which fits every page.</summary>
    public static SvgCanvas Draw(StudyView view)
    {
        Row[] rows = [.. RowsOf(view)];
        var legend = new Legend(
            [Legend.Swatch("f2", "needed"), new("limit", 4, (canvas, x, y) => canvas.Line("limit", x + 2, y - 5.5, x + 2, y + 5.5))],
            Width);
        int top = legend.Height + 8, bottom = top + (rows.Length * RowHeight);
        var canvas = new SvgCanvas("figures", Width, bottom + 22,
            "Memory: " + string.Join("; ", rows.Select(row => $"{row.Name} {Used(row.Bar)}")));
        double most = rows.Select(row => (double)Math.Max(row.Bar.Total, row.Bar.Limit)).DefaultIfEmpty(1).Max();
        Axis bytes = Axis.UpTo(most, 3) with { Label = tick => tick > 0 ? NumberFormat.Bytes(tick) : "0" };
        ChartFrame frame = new(canvas, bytes) { Left = Left, Top = top, Right = Right, Bottom = bottom };
        legend.Draw(canvas, 0, 0);
        frame.DrawAxes();
        foreach ((int index, (string name, string css, MemoryBars bar)) in rows.Index())
        {
            double middle = top + ((index + 0.5) * RowHeight);
            canvas.Text("", 0, middle + 4, name);
            canvas.Rectangle(css, Left, middle - (BarHeight / 2.0), frame.X(bar.Total) - Left, BarHeight);
            canvas.Line(bar.IsOver ? "limit over" : "limit", frame.X(bar.Limit), middle - 13, frame.X(bar.Limit), middle + 13);
            canvas.Text(bar.IsOver ? "end bad" : "end", Width, middle + 4, Used(bar));
        }
        return canvas;
    }

    private static IEnumerable<Row> RowsOf(StudyView view)
    {
        if (view is { Documented: { } documented, Subject: { } subject } && MemoryBars.BeforeLoad(subject, documented) is { } written)
            yield return new Row(view.Advice is null ? $"{subject.Short} as written" : "As written", "f2", written);
        if (view.Advice is not { Judged: { } advised, Scenario: var planned })
        {
            foreach (MemoryBars bar in MemoryBars.Of(view).Where(bar => view.Charted.Contains(bar.Scenario)))
                yield return new Row(bar.Scenario.RowName, "f2", bar);
            yield break;
        }
        if (MemoryBars.Of(planned) is { } before)
            yield return new Row(view.Documented is null ? "As planned" : "Smaller caches", "f2", before);
        if (MemoryBars.Of(advised) is { } after)
            yield return new Row("Recommended", "best", after);
    }

    private static string Used(MemoryBars bar) => NumberFormat.BytesOf(bar.Total, bar.Limit);

    private sealed record Row(string Name, string Css, MemoryBars Bar);
}
