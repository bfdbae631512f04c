using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Sweeps;

/// <summary>Draws pale dots, and a line with marks in front of them.</summary>
/// <param name="X">The horizontal axis.</param>
/// <param name="Y">The vertical axis.</param>
/// <param name="Dots">The dots; hollow ones are lower bounds.</param>
/// <param name="Marks">The marks. A label is left out if it is empty or would touch another one.</param>
/// <param name="IsJoined">Whether a line joins the marks.</param>
internal sealed record ScatterPlot(Axis X, Axis Y, IReadOnlyList<(double X, double Y, bool IsHollow)> Dots,
    IReadOnlyList<(double X, double Y, string Label)> Marks, bool IsJoined)
{
    /// <summary>The part of the width that is not for data, in pixels.</summary>
    public const int Margins = Left + 16;

    private const int Left = 46;
    private const int Top = 34;

    public string Draw(string cssClass, int width, int height, string finding)
    {
        var canvas = new SvgCanvas(cssClass, width, height, finding);
        ChartFrame frame = new(canvas, X, Y) { Left = Left, Top = Top, Right = Left + width - Margins, Bottom = height - 38 };
        frame.DrawAxes();
        foreach ((double x, double y, bool isHollow) in
            Dots.Select(d => (Math.Round(frame.X(d.X)), Math.Round(frame.Y(d.Y)), d.IsHollow)).Distinct())
            canvas.Circle(isHollow ? "run bound" : "run", x, y, 3);
        canvas.Group("b", () => DrawMarks(canvas, [.. Marks.Select(m => (frame.X(m.X), frame.Y(m.Y), m.Label))]));
        return canvas.ToString();
    }

    private void DrawMarks(SvgCanvas canvas, (double X, double Y, string Label)[] marks)
    {
        if (IsJoined)
            canvas.Path("line", marks.Select(m => ((double, double)?)(m.X, m.Y)));
        foreach ((double x, double y, _) in marks)
            canvas.Circle("mark", x, y, 4.5);
        List<(double X, double Y)> taken = [];
        double room = marks.Max(m => SvgCanvas.TextWidth(m.Label)) + 6;
        foreach ((double x, double y, string label) in marks.Where(m => m.Label.Length > 0))
        {
            double at = Math.Max(x, Left + (room / 2) - 6);
            if (taken.Any(t => Math.Abs(t.X - at) < room && Math.Abs(t.Y - y) < 14))
                continue;
            canvas.Text("name mid halo", at, y - 9, label);
            taken.Add((at, y));
        }
    }
}
