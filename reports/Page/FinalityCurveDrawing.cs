using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.TimeCharts;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>Draws finality by percentile, with the tail stretched and the limits of the scenario marked.</summary>
internal static class FinalityCurveDrawing
{
    private const double Top = 26, Bottom = 260, Left = 38, LineHeight = 16;

    /// <summary>Percentiles with a tick.</summary>
    private static readonly double[] Ticks = [0, 50, 90, 99, 99.9, 99.99, 99.999];

    /// <summary>Returns the chart.</summary>
    public static Chart Of(RunResult result, ExperimentDefinition experiment) =>
        new(Findings.Finality(result), "Finality by percentile, tail stretched", narrow => Draw(result, experiment, narrow));

    private static SvgCanvas Draw(RunResult result, ExperimentDefinition experiment, bool narrow)
    {
        List<PercentilePoint> points = Drawable(result);
        if (points.Count == 0)
            return Chart.Empty(narrow, "No finality was measured.");
        int width = narrow ? 368 : 560;
        (string Name, double Percentile, double? Milliseconds)[] marks = Marks(result).ToArray();
        string finding = "Finality by percentile: "
            + string.Join(", ", marks.Select(m => $"{m.Name} {NumberFormat.Milliseconds(m.Milliseconds)}")) + ".";
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, 300, finding);
        Axis percentiles = Percentiles(points[^1].Percentile);
        bool IsShown(double percentile) => Position(percentile) <= percentiles.High + 1e-9;
        (double Percentile, double Milliseconds)[] limits = FinalityLimits.Of(experiment)
            .Select(l => (Percentile: Distribution.PercentileOf(l.Percentile)!.Value, l.Milliseconds))
            .Where(l => l.Milliseconds > 0 && l.Milliseconds < points[^1].Milliseconds * 8 && IsShown(l.Percentile))
            .ToArray();
        double[] values = [points[0].Milliseconds, points[^1].Milliseconds, .. limits.Select(l => l.Milliseconds)];
        Axis finalities = Axis.Logarithmic(values.Min(), values.Max())
            with { Title = "finality, ms", Label = tick => NumberFormat.MillisecondsBare(tick) };
        ChartFrame frame = new(canvas, percentiles, finalities) { Left = Left, Top = Top, Right = width - 18, Bottom = Bottom };
        frame.DrawAxes();
        foreach ((double percentile, double limit) in limits)
            DrawLimit(frame, percentile, limit);
        canvas.Group("b", () =>
        {
            canvas.Path("line", points.Select(p => frame.Point(Position(p.Percentile), p.Milliseconds)));
            DrawMarks(frame, marks.Where(m => IsShown(m.Percentile)));
        });
        return canvas;
    }

    /// <summary>The values of this axis are those of <see cref="Position"/>.</summary>
    private static Axis Percentiles(double highest)
    {
        double end = Math.Max(1, Position(highest));
        return new Axis(0, end, [.. Ticks.Select(Position).Where(position => position <= end + 1e-9)])
        {
            Title = "share of transactions that are final earlier",
            Label = position => position == 0 ? "0" : $"{Ticks.First(tick => Position(tick) == position):0.###} %",
        };
    }

    private static void DrawLimit(ChartFrame frame, double percentile, double limit)
    {
        double x = frame.X(Position(percentile)), y = frame.Y(limit);
        frame.Canvas.Line("slo", x - 20, y, x + 20, y);
        // The curve rises, so there is room to the left of a limit, unless the axis is too close.
        (string css, double at) = x - 78 > Left ? ("slo-text halo end", x - 24) : ("slo-text halo", x + 24);
        frame.Canvas.Text(css, at, y + 4, $"limit {NumberFormat.MillisecondsBare(limit)}");
    }

    private static void DrawMarks(ChartFrame frame, IEnumerable<(string Name, double Percentile, double? Milliseconds)> marks)
    {
        List<(double End, double Y)> below = [];
        foreach ((string name, double percentile, double? milliseconds) in marks)
        {
            double x = frame.X(Position(percentile)), y = frame.Y(milliseconds!.Value);
            string label = $"{name} {NumberFormat.MillisecondsBare(milliseconds)}";
            frame.Canvas.Circle("mark", x, y, 4.5);
            // The curve rises, so there is room below it to the right and above it to the left.
            // Where it is flat, each label goes a line below the one that reaches into its place.
            (double end, double line) = (x + 8 + SvgCanvas.TextWidth(label), y + LineHeight);
            while (below.Exists(other => other.End > x && Math.Abs(other.Y - line) < LineHeight - 1))
                line += LineHeight;
            if (end < frame.Canvas.Width && line < Bottom - 2)
            {
                frame.Canvas.Text("name", x + 8, line, label);
                below.Add((end, line));
            }
            else
            {
                frame.Canvas.Text("name end", x - 8, y - 7, label);
            }
        }
    }

    /// <summary>Position of a percentile, in decades of the remaining share: 0 for percentile 0, 1 for 90, 2 for 99.</summary>
    private static double Position(double percentile) => -Math.Log10(Math.Max(1e-6, 1 - percentile / 100));

    /// <summary>The points that fit on this scale. 100 % would be at infinity; the table shows it.</summary>
    private static List<PercentilePoint> Drawable(RunResult result) => result.FinalityCurve
        .Where(p => !p.IsAtLeast && p.Percentile is >= 0 and < 99.9995 && p.Milliseconds > 0 && double.IsFinite(p.Milliseconds))
        .ToList();

    /// <summary>The percentiles with a marker. Those that the number of samples cannot resolve are left out.</summary>
    private static IEnumerable<(string Name, double Percentile, double? Milliseconds)> Marks(RunResult result)
    {
        Distribution finality = result.Finality;
        (string Name, double Percentile, double? Milliseconds)[] marks =
            [("p50", 50, finality.P50), ("p95", 95, finality.P95), ("p99", 99, finality.P99), ("p99.9", 99.9, finality.P999)];
        return marks.Where(m => m.Milliseconds is > 0 && !finality.IsAtLeast(m.Percentile)
            && (100 - m.Percentile) / 100 * finality.Count >= 1);
    }
}
