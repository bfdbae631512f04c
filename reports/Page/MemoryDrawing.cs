using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>Draws the peak memory by account for the fullest container of each role, with its limit.</summary>
internal static class MemoryDrawing
{
    /// <summary>Returns the chart.</summary>
    public static Chart Of(RunResult result) => new(Findings.Memory(result),
        "Fullest container of each role at its peak, MB by account; the mark is the limit", narrow => Draw(result, narrow));

    private static SvgCanvas Draw(RunResult result, bool narrow)
    {
        var containers = result.Containers
            .GroupBy(c => c.Id.Split('-')[0], StringComparer.Ordinal)
            .Select(role => role.MaxBy(Findings.Share)!)
            .Take(6)
            .ToList();
        int width = narrow ? 368 : 560;
        var rows = containers.Select(c => Layout(c, width, columns: narrow ? 2 : 4)).ToList();
        static double Height(Row row) => 70 + row.Legend.Height;
        string finding =
            string.Join("; ", containers.Select(c => $"{c.Id} holds {NumberFormat.BytesOf(c.MemoryPeak, c.MemoryLimit)}")) + ".";
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, (int)rows.Sum(Height), finding);
        double y = 0;
        foreach (Row row in rows)
        {
            Bar(canvas, row, y);
            row.Legend.Draw(canvas, 0, y + 50);
            y += Height(row);
        }
        return canvas;
    }

    // Each bar is scaled to its own limit, so that all limits are at the same position.
    private static Row Layout(ContainerFigures container, int width, int columns)
    {
        long[] values = MemoryAccounts.Values(container.Memory);
        double scale = (width - 4) / Math.Max(1.0, Math.Max(container.MemoryLimit, Math.Max(container.MemoryPeak, values.Sum())));
        List<(int Account, double Start, double Width)> parts = [];
        double from = 0;
        for (int account = 0; account < values.Length; account++)
        {
            // Parts that are too small to see have no name; summary.json has their values.
            if (values[account] * scale >= 0.5)
                parts.Add((account, from, values[account] * scale));
            from += values[account] * scale;
        }
        Legend.Entry Entry(int account) => Legend.Swatch(
            MemoryAccounts.Fills[account], $"{MemoryAccounts.Names[account]} {NumberFormat.MegabytesBare(values[account])}");
        return new Row(container, scale, parts, new Legend([.. parts.Select(p => Entry(p.Account))], width, columns));
    }

    private static void Bar(SvgCanvas canvas, Row row, double y)
    {
        ContainerFigures container = row.Container;
        bool over = container.MemoryPeak > container.MemoryLimit || container.MemoryKills > 0;
        canvas.Text("strong", 0, y + 13, container.Id);
        canvas.Text("end", canvas.Width, y + 13,
            NumberFormat.BytesOf(container.MemoryPeak, container.MemoryLimit) + (container.MemoryKills > 0 ? ", killed" : ""));
        foreach ((int account, double start, double width) in row.Parts)
            canvas.Rectangle(MemoryAccounts.Fills[account], start, y + 22, Math.Max(0.5, width - 1), 22);
        double limit = container.MemoryLimit * row.Scale;
        canvas.Line(over ? "limit over" : "limit", limit, y + 18, limit, y + 48);
    }

    private sealed record Row(ContainerFigures Container, double Scale, List<(int Account, double Start, double Width)> Parts,
        Legend Legend);
}
