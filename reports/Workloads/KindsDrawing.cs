using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Workloads;

/// <summary>Draws two bars for each kind of transaction: its throughput and its finality.</summary>
internal static class KindsDrawing
{
    private const int RowHeight = 44;
    private const int BarHeight = 14;
    private const int LabelWidth = 76;

    /// <summary>The chart with its heading.</summary>
    public static Block Of(IReadOnlyList<KindFigures> kinds)
    {
        string finding = kinds.Where(kind => kind.Finality.Count > 0).MaxBy(kind => kind.Finality.P95) is { } slowest
            ? $"The highest p95 finality of any kind is {Bound.Of(slowest.Finality, "p95")}" : "No transaction of the window became final";
        return Figure.Of(new Heading(finding, "Committed TPS (left) and p95 finality (right)"), narrow => Draw(kinds, finding, narrow));
    }

    private static string Draw(IReadOnlyList<KindFigures> kinds, string finding, bool narrow)
    {
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", narrow ? 368 : 560, RowHeight * kinds.Count, finding);
        (double tpsMax, double finalityMax) = (kinds.Max(kind => kind.CommittedTps), kinds.Max(kind => kind.Finality.P95 ?? 0));
        double half = canvas.Width / 2.0;
        foreach ((int row, KindFigures kind) in kinds.Index())
        {
            double top = RowHeight * row;
            canvas.Text("strong", 0, top + 14, kind.Name);
            Bar("f1", 0, top, kind.CommittedTps, tpsMax, $"{NumberFormat.Short(kind.CommittedTps)} TPS");
            Bar("f3", half, top, kind.Finality.P95 ?? 0, finalityMax, Bound.Cell(kind.Finality, "p95"));
        }
        return canvas.ToString();

        void Bar(string fill, double left, double top, double value, double most, string label)
        {
            double length = value > 0 ? Math.Max(1, value / most * (half - LabelWidth)) : 0;
            canvas.Rectangle(fill, left, top + 20, length, BarHeight);
            canvas.Text("small", left + length + 6, top + 31, label);
        }
    }
}
