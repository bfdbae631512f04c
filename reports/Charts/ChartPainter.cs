using System.Globalization;
using System.Xml.Linq;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;
using SkiaSharp;

namespace Aurigraph.Reports.Charts;

/// <summary>Paints a chart for PNG and SVG files as a browser shows it on a wide, light page. It knows the shapes of
/// <see cref="SvgCanvas"/> and no others.</summary>
internal static class ChartPainter
{
    private const int Margin = 16;
    private const int LineHeight = 16;

    /// <summary>Returns the picture: title, drawing and notes.</summary>
    public static Picture Of(Chart chart)
    {
        SvgCanvas drawing = chart.Draw(false);
        SvgCanvas[] parts = [Lines("strong", [chart.Finding], drawing.Width), Lines("small", [chart.Drawn], drawing.Width), drawing,
            Lines("small", chart.Notes, drawing.Width)];
        float zoom = (float)Picture.Width / (drawing.Width + 2 * Margin);
        return new Picture((int)((parts.Sum(p => p.Height) + Margin) * zoom), (canvas, scale) =>
        {
            canvas.Scale(zoom * scale);
            canvas.Translate(Margin, Margin / 2f);
            foreach (SvgCanvas part in parts)
            {
                // A name may contain, or be cut at, characters that XML forbids. The font has none of them.
                string svg = string.Concat(part.ToString().Select(c => System.Xml.XmlConvert.IsXmlChar(c) ? c : '\ufffd'));
                foreach (XElement shape in XElement.Parse(svg).Descendants().Where(e => e.Name != "g"))
                    Paint(canvas, shape);
                canvas.Translate(0, part.Height);
            }
        });
    }

    private static SvgCanvas Lines(string css, IEnumerable<string> texts, int width)
    {
        string[] lines = [.. texts.SelectMany(t => Paragraph.Wrap(t, (int)(width / SvgCanvas.TextWidth("x"))))];
        SvgCanvas canvas = new("wide", width, LineHeight * lines.Length + 5, "");
        for (int i = 0; i < lines.Length; i++)
            canvas.Text(css, 0, 12 + LineHeight * i, lines[i]);
        return canvas;
    }

    private static void Paint(SKCanvas canvas, XElement shape)
    {
        ShapeStyle style = new(shape);
        using SKPaint fill = new() { IsAntialias = true, Color = style.Color("fill") };
        using SKPathEffect? dash = style["stroke-dasharray"] is { } lengths and not "none"
            ? SKPathEffect.CreateDash([.. lengths.Split(' ').Select(n => float.Parse(n, CultureInfo.InvariantCulture))], 0) : null;
        using SKPaint stroke = new()
        {
            IsAntialias = true,
            IsStroke = true,
            Color = style.Color("stroke"),
            StrokeWidth = style.Number("stroke-width", 1),
            StrokeJoin = SKStrokeJoin.Round,
            StrokeCap = style["stroke-linecap"] == "round" ? SKStrokeCap.Round : SKStrokeCap.Butt,
            PathEffect = dash,
        };
        if (shape.Name == "text")
        {
            using SKFont font = new(EmbeddedFont.Typeface(bold: style["font-weight"] == "600"), style.Number("font-size", 12))
            {
                Subpixel = true,
                LinearMetrics = true,
                Hinting = SKFontHinting.None,
            };
            SKTextAlign align = style["text-anchor"] switch { "end" => SKTextAlign.Right, "middle" => SKTextAlign.Center, _ => default };
            // The stroke of a text is a halo behind it.
            foreach (SKPaint paint in new[] { stroke, fill }.Where(p => p.Color.Alpha > 0))
                canvas.DrawText(shape.Value, (float)shape.Attribute("x")!, (float)shape.Attribute("y")!, align, font, paint);
            return;
        }
        using var outline = SKPath.ParseSvgPathData(Outline(shape));
        foreach (SKPaint paint in new[] { fill, stroke }.Where(p => p.Color.Alpha > 0))
            canvas.DrawPath(outline, paint);
    }

    private static string Outline(XElement shape)
    {
        string Of(string name) => shape.Attribute(name)!.Value;
        string HalfCircle(int radii) => $"a{Of("r")} {Of("r")} 0 0 0 {SvgCanvas.Number(radii * (double)shape.Attribute("r")!)} 0";
        return shape.Name.LocalName switch
        {
            "path" => Of("d"),
            "line" => $"M{Of("x1")} {Of("y1")}L{Of("x2")} {Of("y2")}",
            "polygon" => $"M{Of("points")}Z",
            "rect" => $"M{Of("x")} {Of("y")}h{Of("width")}v{Of("height")}H{Of("x")}Z",
            "circle" => $"M{Of("cx")} {Of("cy")}m-{Of("r")} 0{HalfCircle(2)}{HalfCircle(-2)}Z",
            _ => throw new ArgumentException($"Chart files cannot show the shape {shape.Name}.", nameof(shape)),
        };
    }
}
