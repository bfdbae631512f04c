using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Draws price against throughput: the scenario, the designs with their intervals, and the cheapest design for other
/// rates.</summary>
internal static class PriceDrawing
{
    private static readonly (string Css, SeriesMarker Marker)[] Styles =
        [("b", SeriesMarker.Diamond), ("a", SeriesMarker.Square), ("c", SeriesMarker.Triangle)];

    public static Chart Of(PlanAnswer answer) => new("Price against throughput",
        $"lowest ceiling, with the 90 % interval of the model's error; {answer.Rules.Prices.Source}", narrow => Draw(answer, narrow))
    {
        Notes = answer.Frontier.Count > 0 ? ["Line: the cheapest design for other rates, calculated and not simulated."] : [],
    };

    private static SvgCanvas Draw(PlanAnswer answer, bool narrow)
    {
        List<Point> points = [.. Points(answer)];
        if (points.Count == 0)
            return Chart.Empty(narrow, "No design has a finite ceiling above 0.");
        (double Tps, double Price)[] line =
        [
            .. answer.Frontier.Concat(answer.Designs.Where(d => d.Aims.Contains(PlanAim.Cheapest))).Where(p => p.Limit is { Tps: > 0 })
                .Select(p => (p.Limit!.Tps, p.PricePlanned)).Order(),
        ];
        double target = answer.First.Target.Tps;
        double[] rates = [target, .. points.SelectMany(p => new[] { p.Low, p.High }), .. line.Select(p => p.Tps)];
        var axis = RateAxis.Logarithmic(rates.Min(), rates.Max(), narrow ? 4 : 7);
        double[] ticks = Scale.Linear(Math.Max(1, points.Select(p => p.Price).Concat(line.Select(p => p.Price)).Max()), 4);
        int width = narrow ? 368 : 760;
        double left = 46, right = width - 16, top = 34, bottom = 264;
        double X(double tps) => left + (axis.At(tps) * (right - left));
        double Y(double price) => bottom - (price / ticks[^1] * (bottom - top));
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", width, (int)bottom + 44 + (18 * points.Count), DesignWords.Headline(answer));
        canvas.Text("small", 0, 10, "EUR a month");
        foreach (double tick in ticks)
        {
            canvas.Line(tick == 0 ? "axis" : "grid", left, Y(tick), right, Y(tick));
            canvas.Text("small end", left - 6, Y(tick) + 4, NumberFormat.Count(tick));
        }
        foreach (double tick in axis.Ticks)
            canvas.Text("small mid", X(tick), bottom + 16, NumberFormat.Short(tick));
        canvas.Text("small end", right, bottom + 32, "transactions a second, log scale");
        canvas.Line("slo", X(target), top - 6, X(target), bottom);
        canvas.Text("slo-text end", Math.Max(X(target), 160), top - 10, $"target {NumberFormat.Short(target)}");
        canvas.Group("rest", () => canvas.Path("line beyond", line.Select(p => ((double, double)?)(X(p.Tps), Y(p.Price)))));
        foreach ((int row, Point point) in points.Index())
        {
            canvas.Group(point.Css, () =>
            {
                canvas.Rectangle("fill range", X(point.Low), Y(point.Price) - 2, X(point.High) - X(point.Low), 4);
                SeriesMark.Draw(canvas, point.Marker, X(point.Tps), Y(point.Price));
                SeriesMark.Draw(canvas, point.Marker, 8, bottom + 48 + (18 * row));
                canvas.Text("", 20, bottom + 52 + (18 * row),
                    $"{point.Name}: {DesignWords.Rate(point.Tps)}, {NumberFormat.Count(point.Price)} EUR");
            });
        }
        return canvas;
    }

    private static IEnumerable<Point> Points(PlanAnswer answer)
    {
        IEnumerable<Point> designs = (answer.Nearest is { } nearest ? [nearest] : answer.Designs).Zip(Styles)
            .Where(d => d.First.Limit is { Tps: > 0 }).Select(d => new Point(
                answer.Nearest is null ? DesignWords.Name(d.First) : "nearest", d.Second.Css, d.Second.Marker, d.First.PricePlanned,
                d.First.Limit!.Tps, d.First.HighestTps?.Low ?? d.First.Limit.Tps, d.First.HighestTps?.High ?? d.First.Limit.Tps));
        return answer is { LimitNow: { Tps: > 0 and var now }, First.Outcome: not PlanOutcome.AlreadyMet }
            ? designs.Prepend(new Point("the scenario", "rest", SeriesMarker.Circle, answer.First.PriceNow, now, now, now)) : designs;
    }

    private sealed record Point(string Name, string Css, SeriesMarker Marker, double Price, double Tps, double Low, double High);
}
