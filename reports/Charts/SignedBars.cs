using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Charts;

/// <summary>Draws shares as bars to both sides of zero, one in each row. Bars beyond 100 % are cut.</summary>
internal static class SignedBars
{
    private const double Top = 8;
    private const double BarHeight = 13;
    private const int NameLengthMax = 50;

    /// <summary>Returns the drawing of at least one row. On a narrow page, each name stands above its bar.</summary>
    /// <param name="rows">The rows.</param>
    /// <param name="tickLabel">Writes a share.</param>
    /// <param name="finding">The drawing in words.</param>
    /// <param name="narrow">Whether the page is narrow.</param>
    public static SvgCanvas Draw(IReadOnlyList<Row> rows, Func<double, string> tickLabel, string finding, bool narrow)
    {
        (int width, double step, double barDrop) = narrow ? (368, 38, 19) : (900, 23, 5);
        double names = rows.Max(row => SvgCanvas.TextWidth(Cut(row.Name)));
        double bottom = Top + (step * rows.Count);
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, (int)bottom + 24, finding);
        Axis shares = Axis.AroundZero(Math.Clamp(rows.Max(row => Math.Abs(row.Share)), 0.02, 1)) with { Label = tickLabel };
        ChartFrame frame = new(canvas, shares) { Left = narrow ? 62 : names + 62, Top = Top, Right = width - 62, Bottom = bottom };
        frame.DrawAxes();
        foreach ((int index, Row row) in rows.Index())
        {
            double y = Top + (step * index), zero = frame.X(0), end = frame.X(row.Share);
            canvas.Text(narrow ? "halo" : "", narrow ? 8 : 0, y + 15, Cut(row.Name));
            canvas.Rectangle(row.Fill, Math.Min(zero, end), y + barDrop, Math.Abs(end - zero), BarHeight);
            (string css, double x) = row.Share < 0 ? ("small end halo", end - 6) : ("small halo", end + 6);
            canvas.Text(css, x, y + barDrop + 10.5, row.Text);
        }
        return canvas;
    }

    private static string Cut(string name) => name.Length <= NameLengthMax ? name : name[..(NameLengthMax - 1)] + "…";

    /// <summary>A bar.</summary>
    /// <param name="Name">What it is about.</param>
    /// <param name="Share">Its length; 1 is 100 %. May be infinite.</param>
    /// <param name="Text">The share in words.</param>
    /// <param name="Fill">Its class in the style sheet.</param>
    internal sealed record Row(string Name, double Share, string Text, string Fill);
}
