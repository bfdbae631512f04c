using System.Xml.Linq;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using SkiaSharp;

namespace Aurigraph.Reports.Tests.Charts;

public sealed class ChartPainterTests
{
    [Theory]
    [InlineData("finality")]
    [InlineData("memory")]
    public void A_file_has_every_label_of_the_chart_on_the_page(string name)
    {
        Chart chart = name == "memory" ? MemoryDrawing.Of(SampleResult.Result)
            : FinalityCurveDrawing.Of(SampleResult.Result, SampleResult.Experiment);
        string[] labels = Texts(chart.Draw(false).ToString());

        Assert.NotEmpty(labels);
        Assert.Empty(labels.Except(Texts(ChartFiles.Svg(name, SampleResult.Result, SampleResult.Experiment)), StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("b", "mark", "fill", "#ff0069a8")]
    [InlineData("d", "line", "stroke", "#ff00757f")]
    [InlineData("", "mark", "fill", "#ff15191d")]
    [InlineData("", "limit over", "stroke", "#ffbf4a00")]
    [InlineData("", "band", "fill", "#14d55e00")]
    [InlineData("", "a kneeband", "fill", "#239f6700")]
    public void Shapes_have_the_colours_of_the_light_page(string group, string css, string property, string expected)
    {
        var svg = XElement.Parse($"""<svg><g class="{group}"><rect class="{css}"/></g></svg>""");

        Assert.Equal(SKColor.Parse(expected), new ShapeStyle(svg.Descendants("rect").Single()).Color(property));
    }

    [Fact]
    public void A_name_that_is_cut_within_a_character_can_be_painted()
    {
        Chart chart = new("title", "drawn", narrow => Chart.Empty(narrow, "cut \ud83d…"));

        using var picture = SKBitmap.Decode(ChartFiles.Png(() => ChartPainter.Of(chart)));

        Assert.Equal(2 * Picture.Width, picture.Width);
    }

    private static string[] Texts(string svg) =>
        [.. XDocument.Parse(svg).Descendants().Where(e => e.Name.LocalName == "text").Select(e => e.Value.Trim())];
}
