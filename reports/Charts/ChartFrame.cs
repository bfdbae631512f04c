using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Charts;

/// <summary>The part of a drawing that holds data. It places values, and draws the grid, ticks and titles around them. Labels lie outside
/// it: the drawing leaves about 40 pixels left of a vertical axis, and 22 below the frame, or 38 for a title there.</summary>
/// <param name="Canvas">The drawing.</param>
/// <param name="Across">The horizontal axis.</param>
/// <param name="Up">The vertical axis; null if the chart has rows.</param>
internal sealed record ChartFrame(SvgCanvas Canvas, Axis Across, Axis? Up = null)
{
    private const double LabelSize = 11;
    private const double LabelsApart = 4;

    public required double Left { get; init; }

    public required double Top { get; init; }

    public required double Right { get; init; }

    public required double Bottom { get; init; }

    /// <summary>The horizontal coordinate of a value, within the frame.</summary>
    public double X(double value) => Across.Place(value, Left, Right);

    /// <summary>The vertical coordinate of a value, within the frame. Only with a vertical axis.</summary>
    public double Y(double value) => Up!.Place(value, Bottom, Top);

    /// <summary>A point for <see cref="SvgCanvas.Path"/>; a missing value interrupts the line.</summary>
    public (double X, double Y)? Point(double x, double? y) => y is { } known ? (X(x), Y(known)) : null;

    /// <summary>Draws the axes. The grid follows the ticks of the vertical one, or else those of the horizontal one.</summary>
    /// <param name="titleDrop">Pixels from the frame down to the title of the horizontal axis.</param>
    public void DrawAxes(double titleDrop = 34)
    {
        if (Up is not null)
            DrawUp(Up);
        foreach (double tick in Across.Ticks)
        {
            if (Up is null)
                Canvas.Line(tick == 0 ? "axis" : "grid", X(tick), Top, X(tick), Bottom);
            else
                Canvas.Line("axis", X(tick), Bottom, X(tick), Bottom + 4);
        }
        DrawLabelsAcross();
        if (Across.Title.Length > 0)
            Canvas.Text("small end", Right, Bottom + titleDrop, Across.Title);
    }

    /// <summary>Writes a text around a horizontal coordinate, or as near to it as the edges of the drawing allow.</summary>
    public void Centred(string css, double x, double y, string text, double size = LabelSize) =>
        Canvas.Text($"{css} mid", Middle(x, SvgCanvas.TextWidth(text, size) / 2), y, text);

    private double Middle(double x, double half) => Math.Max(half, Math.Min(x, Canvas.Width - half));

    private void DrawUp(Axis up)
    {
        if (up.Title.Length > 0)
            Canvas.Text("small", 0, 10, up.Title);
        foreach (double tick in up.Ticks)
        {
            Canvas.Line(tick == up.Ticks[0] ? "axis" : "grid", Left, Y(tick), Right, Y(tick));
            if (up.Label(tick) is { Length: > 0 } label)
                Canvas.Text("small end", Left - 6, Y(tick) + 4, label);
        }
    }

    /// <summary>A label that would touch the one before it is left out.</summary>
    private void DrawLabelsAcross()
    {
        double free = double.NegativeInfinity;
        foreach (double tick in Across.Ticks)
        {
            string label = Across.Label(tick);
            double half = SvgCanvas.TextWidth(label, LabelSize) / 2, middle = Middle(X(tick), half);
            if (label.Length == 0 || middle - half < free)
                continue;
            Canvas.Text("small mid", middle, Bottom + 17, label);
            free = middle + half + LabelsApart;
        }
    }
}
