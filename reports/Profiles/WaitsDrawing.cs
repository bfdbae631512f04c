using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Profiles;

/// <summary>Draws where the slowest 1 % of the transactions waited, beside the median, on one scale.</summary>
internal static class WaitsDrawing
{
    private const int RowsMax = 6;
    private const int RowHeight = 50;
    private const int LegendHeight = 24;
    private const int ValueWidth = 64;
    private const double ShownMin = 0.03;

    /// <summary>The chart; null if no transaction took any time.</summary>
    public static Block? Of(WaitProfile waits)
    {
        (IReadOnlyList<WaitPart> median, IReadOnlyList<WaitPart> slowest) = (waits.Median, waits.Slowest);
        var total = new Row("", median.Sum(part => part.Ms), slowest.Sum(part => part.Ms));
        if (total.SlowestMs <= 0)
            return null;
        string finding = $"The slowest 1 % took about {NumberFormat.Elapsed(total.SlowestMs)}, and the median "
            + $"about {NumberFormat.Elapsed(total.MedianMs)}";
        return Figure.Of(new Heading(finding, "Where the transactions that became final waited, by phase"),
            narrow => Draw(Rows(median, slowest, total), finding, narrow));
    }

    /// <summary>The waits that are a large share of either time, in the order of the phases, and one row for the rest.</summary>
    private static Row[] Rows(IReadOnlyList<WaitPart> median, IReadOnlyList<WaitPart> slowest, Row total)
    {
        static double TimeOf(string label, IEnumerable<WaitPart> parts) =>
            parts.Where(part => string.Equals(WaitWords.Label(part), label, StringComparison.Ordinal)).Sum(part => part.Ms);
        double Weight(Row row) => Math.Max(row.MedianMs / Math.Max(1e-9, total.MedianMs), row.SlowestMs / total.SlowestMs);

        Row[] all = [.. slowest.Concat(median).OrderBy(part => (int)part.Phase).Select(WaitWords.Label).Distinct(StringComparer.Ordinal)
            .Select(label => new Row(label, TimeOf(label, median), TimeOf(label, slowest)))];
        Row[] shown = [.. all.Intersect(all.Where(row => Weight(row) >= ShownMin).OrderByDescending(Weight).Take(RowsMax))];
        Row[] others = [.. all.Except(shown)];
        return others.Length == 0 ? shown
            : [.. shown, new Row("other waits", others.Sum(row => row.MedianMs), others.Sum(row => row.SlowestMs))];
    }

    private static string Draw(Row[] rows, string finding, bool narrow)
    {
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", narrow ? 368 : 560, LegendHeight + (RowHeight * rows.Length), finding);
        double scale = (canvas.Width - ValueWidth) / rows.Max(row => Math.Max(row.MedianMs, row.SlowestMs));
        Row? telling = rows.MaxBy(row => row.SlowestMs - row.MedianMs);
        Bar("f1", 0, 4, 11, "slowest 1 %");
        Bar("f3", 110, 4, 11, "median");
        for (int i = 0; i < rows.Length; i++)
        {
            double top = LegendHeight + (RowHeight * i);
            canvas.Text(rows[i] == telling ? "strong" : "", 0, top + 14, rows[i].Label);
            Bar("f1", 0, top + 20, rows[i].SlowestMs * scale, NumberFormat.Elapsed(rows[i].SlowestMs));
            Bar("f3", 0, top + 33, rows[i].MedianMs * scale, NumberFormat.Elapsed(rows[i].MedianMs));
        }
        return canvas.ToString();

        void Bar(string fill, double left, double top, double length, string label)
        {
            canvas.Rectangle(fill, left, top, length, 11);
            canvas.Text("small", left + length + 6, top + 10, label);
        }
    }

    private sealed record Row(string Label, double MedianMs, double SlowestMs);
}
