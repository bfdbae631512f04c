using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Draws the memory of the fullest container of every scenario by account, on a common scale. Bars beyond the scale are
/// cut.</summary>
internal static class MemoryComparison
{
    /// <summary>Returns the chart.</summary>
    public static Chart Of(StudyView view) => new(CapacityFindings.Memory(view),
        "Fullest container at 70 % of the knee, MB by account; without a knee, memory taken before the first transaction",
        narrow => Draw(view, narrow));

    private static SvgCanvas Draw(StudyView view, bool narrow)
    {
        IReadOnlyList<MemoryBars> bars = MemoryBars.Of(view);
        if (bars.Count == 0)
            return Chart.Empty(narrow, "No memory was measured.");
        (int width, double left, double right, int steps) = narrow ? (368, 88, 302, 3) : (560, 104, 484, 4);
        List<MemoryBars> fitting = [.. bars.Where(b => !b.IsOver)], over = [.. bars.Where(b => b.IsOver)];
        var bytes = Axis.FromZero(bars.Select(b => b.Limit).Concat(fitting.Select(b => b.Total)).Max() * 1.15, steps);
        string Label(double tick) => NumberFormat.Count(tick / 1e6) + (tick == bytes.High ? " MB" : "");
        Legend legend = LegendOf(bars, width);
        double y = legend.Height + 12, bottom = y + (31 * bars.Count) + (over.Count > 0 ? 24 : 0) - 5;
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, (int)bottom + 24,
            string.Join("; ", bars.Select(b => $"{b.Scenario.Label}, {b.Container}: {NumberFormat.BytesOf(b.Total, b.Limit)}")) + ".");
        ChartFrame frame = new(canvas, bytes with { Label = Label }) { Left = left, Top = y - 4, Right = right, Bottom = bottom };
        legend.Draw(canvas, 0, 0);
        frame.DrawAxes();
        foreach (MemoryBars bar in fitting)
        {
            Bar(canvas, bar, y, frame.X, bytes.High);
            y += 31;
        }
        if (over.Count > 0)
        {
            canvas.Text("strong halo", 0, y + 12, "Over the limit");
            y += 24;
            foreach (MemoryBars bar in over)
            {
                Bar(canvas, bar, y, frame.X, bytes.High);
                y += 31;
            }
        }
        return canvas;
    }

    private static void Bar(SvgCanvas canvas, MemoryBars bar, double y, Func<double, double> x, double scaleEnd)
    {
        canvas.Text(bar.Scenario.Headroom < Judgement.GoDecision.HeadroomMin ? "strong" : "", 0, y + 14,
            bar.Scenario.Short.Length <= 13 ? bar.Scenario.Short : bar.Scenario.Short[..12] + "…");
        double from = 0;
        for (int account = 0; account < bar.Parts.Count; account++)
        {
            double to = from + bar.Parts[account], start = x(from), end = x(to);
            if (end - start >= 0.5)
                canvas.Rectangle(MemoryAccounts.Fills[account], start, y, Math.Max(0.5, end - start - 1), 20);
            string text = NumberFormat.MegabytesBare(bar.Parts[account]);
            if (account < MemoryAccounts.Fixed && end - start > SvgCanvas.TextWidth(text) + 8)
                canvas.Text(account == 0 ? "mid on-dark" : "mid on-pale", (start + end) / 2, y + 14, text);
            from = to;
        }
        if (bar.Total > scaleEnd)
        {
            double notch = x(scaleEnd) - 18;
            canvas.Polygon("notch",
                [(notch, y - 1), (notch + 6, y - 1), (notch, y + 10), (notch + 6, y + 21), (notch, y + 21), (notch - 6, y + 10)]);
        }
        canvas.Line(bar.IsOver ? "limit over" : "limit", x(bar.Limit), y - 4, x(bar.Limit), y + 24);
        double free = 1 - (double)bar.Total / Math.Max(1, bar.Limit);
        canvas.Text(bar.IsOver ? "end strong bad" : free < Judgement.GoDecision.HeadroomMin ? "end strong" : "end", canvas.Width, y + 14,
            bar.IsOver ? NumberFormat.Bytes(bar.Total) : $"{NumberFormat.Percent(free)} free");
    }

    private static Legend LegendOf(IReadOnlyList<MemoryBars> bars, int width) => new(
    [
        .. Enumerable.Range(0, MemoryAccounts.Names.Length).Where(account => bars.Any(b => b.Parts[account] > 0))
            .Select(account => Legend.Swatch(MemoryAccounts.Fills[account], MemoryAccounts.Names[account])),
        new("limit", 4, (canvas, x, y) => canvas.Line("limit", x + 2, y - 5.5, x + 2, y + 5.5)),
    ], width);
}
