using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Charts;

/// <summary>A chart that is both on a page and in a file. The page embeds the drawing and <see cref="ChartPainter"/> paints it, so they
/// show the same.</summary>
/// <param name="Finding">The title.</param>
/// <param name="Drawn">What is drawn, with units.</param>
/// <param name="Draw">Returns the drawing; its argument says whether the page is narrow.</param>
internal sealed record Chart(string Finding, string Drawn, Func<bool, SvgCanvas> Draw)
{
    /// <summary>Remarks below the drawing.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The drawing of a chart that has nothing to show.</summary>
    public static SvgCanvas Empty(bool narrow, string why) => Empty(narrow ? "narrow" : "wide", narrow ? 368 : 560, why);

    /// <summary>The same, with a class of the style sheet and a width in pixels.</summary>
    public static SvgCanvas Empty(string css, int width, string why)
    {
        SvgCanvas canvas = new(css, width, 20, why);
        canvas.Text("", 0, 14, why);
        return canvas;
    }
}
