using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Sweeps;

/// <summary>Draws pale dots, and a line with marks in front of them.</summary>
/// <param name="X">The horizontal axis.</param>
/// <param name="Y">The vertical axis.</param>
/// <param name="Dots">The dots; hollow ones are lower bounds.</param>
/// <param name="Marks">The marks. A label is left out if it is empty or would touch another one.</param>
/// <param name="IsJoined">Whether a line joins the marks.</param>
internal sealed record ScatterPlot(PlotAxis X, PlotAxis Y, IReadOnlyList<(double X, double Y, bool IsHollow)> Dots,
    IReadOnlyList<(double X, double Y, string Label)> Marks, bool IsJoined)
{
    /// <summary>The part of the width that is not for data, in pixels.</summary>
    public const int Margins = Left + 16;

    private const int Left = 46;
    private const int Top = 34;

    public string Draw(string cssClass, int width, int height, string finding)
    {
        var canvas = new SvgCanvas(cssClass, width, height, finding);
        double bottom = height - 38, free = 0;
        double Across(double x) => Left + (X.Share(x) * (width - Margins));
        double Down(double y) => bottom - (Y.Share(y) * (bottom - Top));
        canvas.Text("small", 0, 11, Y.Title);
        canvas.Text("small end", Across(X.High), height - 4, X.Title);
        foreach ((double at, string text) in Y.Ticks)
        {
            canvas.Line(at == 0 ? "axis" : "grid", Left, Down(at), Across(X.High), Down(at));
            canvas.Text("small end", Left - 8, Down(at) + 4, text);
        }
        foreach ((double at, string text) in X.Ticks)
        {
            double half = SvgCanvas.TextWidth(text) / 2;
            if (Across(at) - half < free)
                continue;
            canvas.Text("small mid", Across(at), bottom + 18, text);
            free = Across(at) + half + 4;
        }
        foreach ((double x, double y, bool isHollow) in
            Dots.Select(d => (Math.Round(Across(d.X)), Math.Round(Down(d.Y)), d.IsHollow)).Distinct())
            canvas.Circle(isHollow ? "run bound" : "run", x, y, 3);
        canvas.Group("b", () => DrawMarks(canvas, [.. Marks.Select(m => (Across(m.X), Down(m.Y), m.Label))]));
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
