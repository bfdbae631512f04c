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
        double right = width - 18;
        (string Name, double Percentile, double? Milliseconds)[] marks = Marks(result).ToArray();
        string finding = "Finality by percentile: "
            + string.Join(", ", marks.Select(m => $"{m.Name} {NumberFormat.Milliseconds(m.Milliseconds)}")) + ".";
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", width, 300, finding);
        canvas.Text("small", 0, 14, "finality, ms");
        (double Percentile, double Milliseconds)[] limits = FinalityLimits.Of(experiment)
            .Select(l => (Percentile: Distribution.PercentileOf(l.Percentile)!.Value, l.Milliseconds))
            .Where(l => l.Milliseconds < points[^1].Milliseconds * 8)
            .ToArray();
        double[] ticks = Scale.Logarithmic(points[0].Milliseconds,
            Math.Max(points[^1].Milliseconds, limits.Length == 0 ? 0 : limits.Max(l => l.Milliseconds)));
        double low = Math.Log10(ticks[0]), high = Math.Log10(ticks[^1]);
        double widest = Math.Max(1, Position(points[^1].Percentile));
        double Y(double ms) => Bottom - (Math.Log10(ms) - low) / (high - low) * (Bottom - Top);
        double X(double percentile) => Left + Math.Min(1, Position(percentile) / widest) * (right - Left);
        foreach (double tick in ticks)
        {
            canvas.Line(tick == ticks[0] ? "axis" : "grid", Left, Y(tick), right, Y(tick));
            canvas.Text("small end", Left - 6, Y(tick) + 4, NumberFormat.MillisecondsBare(tick));
        }
        double free = 0;
        foreach (double tick in Ticks.Where(t => Position(t) <= widest + 1e-9))
        {
            string label = tick == 0 ? "0" : FormattableString.Invariant($"{tick:0.###} %");
            double half = SvgCanvas.TextWidth(label, 11) / 2;
            canvas.Line("axis", X(tick), Bottom, X(tick), Bottom + 4);
            double middle = Math.Min(X(tick), width - half);
            if (middle - half < free)
                continue;
            free = middle + half + 4;
            canvas.Text("small mid", middle, Bottom + 18, label);
        }
        canvas.Text("small end", right, Bottom + 36, "share of transactions that are final earlier");
        foreach ((double percentile, double limit) in limits.Where(l => Position(l.Percentile) <= widest))
        {
            canvas.Line("slo", X(percentile) - 20, Y(limit), X(percentile) + 20, Y(limit));
            // The curve rises, so there is room to the left of a limit, unless the axis is too close.
            if (X(percentile) - 78 > Left)
                canvas.Text("slo-text halo end", X(percentile) - 24, Y(limit) + 4, $"limit {NumberFormat.MillisecondsBare(limit)}");
            else
                canvas.Text("slo-text halo", X(percentile) + 24, Y(limit) + 4, $"limit {NumberFormat.MillisecondsBare(limit)}");
        }
        canvas.Group("b", () =>
        {
            canvas.Path("line", points.Select(p => ((double, double)?)(X(p.Percentile), Y(p.Milliseconds))));
            List<(double End, double Y)> below = [];
            foreach ((string name, double percentile, double? milliseconds) in marks.Where(m => Position(m.Percentile)
                <= widest + 1e-9))
            {
                double x = X(percentile), y = Y(milliseconds!.Value);
                string label = $"{name} {NumberFormat.MillisecondsBare(milliseconds)}";
                canvas.Circle("mark", x, y, 4.5);
                // The curve rises, so there is room below it to the right and above it to the left.
                // Where it is flat, each label goes a line below the one that reaches into its place.
                (double end, double line) = (x + 8 + SvgCanvas.TextWidth(label), y + LineHeight);
                while (below.Exists(other => other.End > x && Math.Abs(other.Y - line) < LineHeight - 1))
                    line += LineHeight;
                if (end < width && line < Bottom - 2)
                {
                    canvas.Text("name", x + 8, line, label);
                    below.Add((end, line));
                }
                else
                {
                    canvas.Text("name end", x - 8, y - 7, label);
                }
            }
        });
        return canvas;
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
