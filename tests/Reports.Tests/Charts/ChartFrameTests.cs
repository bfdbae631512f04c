using System.Xml.Linq;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Tests.Charts;

public sealed class ChartFrameTests
{
    private readonly SvgCanvas _canvas = new("wide", 240, 140, "");

    [Fact]
    public void Values_are_placed_by_their_axis_and_never_outside_the_frame()
    {
        ChartFrame frame = Frame(Axis.Logarithmic(10, 1_000), Axis.FromZero(38, 4));

        Assert.Equal([40, 40, 140, 240, 240], new[] { 0, 10, 100, 1_000, double.PositiveInfinity }.Select(v => Math.Round(frame.X(v), 6)));
        Assert.Equal([110, 110, 60, 10, 10], new double[] { -1, 0, 20, 40, 99 }.Select(frame.Y));
    }

    [Fact]
    public void Labels_stay_within_the_drawing_and_do_not_touch()
    {
        Frame(Axis.FromZero(1_000, 20) with { Label = tick => $"{tick} transactions" }, up: null).DrawAxes();

        (double From, double To)[] labels = [.. Shapes("text").Select(text =>
            ((double)text.Attribute("x")! - Half(text), (double)text.Attribute("x")! + Half(text)))];
        Assert.InRange(labels.Length, 2, 3);
        Assert.All(labels, label => Assert.True(label.From >= -0.1 && label.To <= _canvas.Width + 0.1, $"{label}"));
        Assert.All(labels.Zip(labels.Skip(1)), pair => Assert.True(pair.First.To < pair.Second.From, $"{pair}"));
        Assert.Equal(21, Shapes("line").Count());

        static double Half(XElement text) => SvgCanvas.TextWidth(text.Value, 11) / 2;
    }

    [Fact]
    public void An_axis_of_equal_values_has_a_range()
    {
        Assert.All([Axis.FromZero(0, 4), Axis.UpTo(0, 4), Axis.InSteps(5, 5, 1), Axis.Logarithmic(5, 5), Axis.AroundZero(0)],
            axis => Assert.True(axis.Low < axis.High && axis.Ticks.All(axis.Contains), $"{axis}"));
    }

    [Theory]
    [InlineData(null, 2)]
    [InlineData(1, 5)]
    [InlineData(2, 3)]
    public void A_legend_takes_as_many_rows_as_its_height_says(int? columns, int rows)
    {
        Legend legend = new([.. Enumerable.Range(1, 5).Select(i => Legend.Swatch("f1", $"part {i}"))], _canvas.Width, columns);

        legend.Draw(_canvas, 0, 0);

        Assert.Equal(rows, Shapes("text").DistinctBy(text => (double)text.Attribute("y")!).Count());
        Assert.InRange(legend.Height - Shapes("text").Max(text => (double)text.Attribute("y")!), 0, 9);
    }

    private ChartFrame Frame(Axis across, Axis? up) => new(_canvas, across, up) { Left = 40, Top = 10, Right = 240, Bottom = 110 };

    private IEnumerable<XElement> Shapes(string name) => XElement.Parse(_canvas.ToString()).Descendants(name);
}
