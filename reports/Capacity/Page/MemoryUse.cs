using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws the memory that the fullest container of each scenario uses, against its limit.</summary>
internal static class MemoryUse
{
    private const int Width = 368;
    private const int Left = 78;
    private const int Right = Width - 108;
    private const int BarHeight = 16;
    private const int RowHeight = 40;

    /// <summary>Returns the chart.</summary>
    public static Chart Of(StudyView view) =>
        new("Memory in use, against each container’s limit", "Fullest container as written, at 70 % of its highest load", _ => Draw(view));

    /// <summary>The drawing, which fits every page.</summary>
    public static SvgCanvas Draw(StudyView view)
    {
        MemoryBars[] rows = [.. MemoryBars.Of(view).Where(bar => view.Charted.Contains(bar.Scenario))];
        var legend = new Legend(
            [Legend.Swatch("f2", "used"), new("limit", 4, (canvas, x, y) => canvas.Line("limit", x + 2, y - 5.5, x + 2, y + 5.5))], Width);
        int top = legend.Height + 8, bottom = top + (rows.Length * RowHeight);
        var canvas = new SvgCanvas("figures", Width, bottom + 22,
            "Memory: " + string.Join("; ", rows.Select(bar => $"{bar.Scenario.Label} {Used(bar)}")));
        double most = rows.Select(bar => (double)Math.Max(bar.Total, bar.Limit)).DefaultIfEmpty(1).Max();
        Axis bytes = Axis.UpTo(most, 3) with { Label = tick => tick > 0 ? NumberFormat.Bytes(tick) : "0" };
        ChartFrame frame = new(canvas, bytes) { Left = Left, Top = top, Right = Right, Bottom = bottom };
        legend.Draw(canvas, 0, 0);
        frame.DrawAxes();
        foreach ((int index, MemoryBars bar) in rows.Index())
        {
            double middle = top + ((index + 0.5) * RowHeight);
            canvas.Text("", 0, middle + 4, bar.Scenario.RowName);
            canvas.Rectangle("f2", Left, middle - (BarHeight / 2.0), frame.X(bar.Total) - Left, BarHeight);
            canvas.Line(bar.IsOver ? "limit over" : "limit", frame.X(bar.Limit), middle - 13, frame.X(bar.Limit), middle + 13);
            canvas.Text(bar.IsOver ? "end bad" : "end", Width, middle + 4, Used(bar));
        }
        return canvas;
    }

    private static string Used(MemoryBars bar) => NumberFormat.BytesOf(bar.Total, bar.Limit);
}
