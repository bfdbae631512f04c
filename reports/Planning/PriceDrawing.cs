using Aurigraph.Capacity.Orders;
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
    private const int Top = 34;
    private const int Bottom = 264;

    private static readonly (string Css, SeriesMarker Marker)[] Styles =
        [("b", SeriesMarker.Diamond), ("a", SeriesMarker.Square), ("c", SeriesMarker.Triangle)];

    public static Chart Of(Order order)
    {
        (Plan design, double target) = (order.Design, order.Design.Target.Tps);
        (double low, double high) = design.DrawnTps is { Low: > 0 } drawn ? drawn : (target, target);
        var point = new Point(order.Qualifies ? "recommended" : "nearest", "b", SeriesMarker.Diamond, design.Bill.Total, target, low, high);
        (double, double)[] line = [.. order.OtherLoads.Append(design).Select(plan => (plan.Target.Tps, plan.Bill.Total)).Order()];
        return new Chart("Price against throughput",
            "line: the bill for other loads, calculated; bar: the limit of this design in 90 % of the random samples",
            narrow => Draw([point], line, target, design.Bill.Currency, narrow));
    }

    public static Chart Of(PlanAnswer answer) => new("Designs without a margin",
        $"lowest ceiling, with the 90 % interval of the model's error; {answer.Rules.Prices.Source}, without storage and traffic",
        narrow => Draw(answer, narrow))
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
                .Select(p => (p.Highest, p.PricePlanned)).Order(),
        ];
        return Draw(points, line, answer.First.Target.Tps, "EUR", narrow);
    }

    private static SvgCanvas Draw(List<Point> points, (double Tps, double Price)[] line, double target, string currency, bool narrow)
    {
        double[] rates = [target, .. points.SelectMany(p => new[] { p.Low, p.High }), .. line.Select(p => p.Tps)];
        Axis throughputs = Axis.Logarithmic(rates.Min(), rates.Max(), narrow ? 4 : 7)
            with { Title = "transactions a second, log scale", Label = NumberFormat.Short };
        Axis prices = Axis.FromZero(Math.Max(1, points.Select(p => p.Price).Concat(line.Select(p => p.Price)).Max()), 4)
            with { Title = $"{currency} a month", Label = NumberFormat.Count };
        int width = narrow ? 368 : 584;
        Legend legend = new([.. points.Select(point => Entry(point, currency))], width, Columns: 1);
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", width, Bottom + 44 + legend.Height,
            string.Join("; ", points.Select(point => Words(point, currency))));
        ChartFrame frame = new(canvas, throughputs, prices) { Left = 62, Top = Top, Right = width - 16, Bottom = Bottom };
        frame.DrawAxes();
        canvas.Line("slo", frame.X(target), Top - 6, frame.X(target), Bottom);
        canvas.Text("slo-text end", Math.Max(frame.X(target), 160), Top - 10, $"target {NumberFormat.Short(target)}");
        canvas.Group("rest", () => canvas.Path("line beyond", line.Select(p => frame.Point(p.Tps, p.Price))));
        foreach (Point point in points)
        {
            double y = frame.Y(point.Price);
            canvas.Group(point.Css, () =>
            {
                canvas.Rectangle("fill range", frame.X(point.Low), y - 2, frame.X(point.High) - frame.X(point.Low), 4);
                SeriesMark.Draw(canvas, point.Marker, frame.X(point.Tps), y);
            });
        }
        legend.Draw(canvas, 2, Bottom + 40);
        return canvas;
    }

    private static string Words(Point point, string currency) =>
        $"{point.Name}: {DesignWords.Rate(point.Tps)}, {NumberFormat.Count(point.Price)} {currency}";

    private static Legend.Entry Entry(Point point, string currency) => new(Words(point, currency), 12,
        (canvas, x, y) => canvas.Group(point.Css, () => SeriesMark.Draw(canvas, point.Marker, x + 6, y)));

    private static IEnumerable<Point> Points(PlanAnswer answer)
    {
        IEnumerable<Point> designs = (answer.Nearest is { } nearest ? [nearest] : answer.Designs).Zip(Styles)
            .Where(d => d.First.Limit is { Tps: > 0 }).Select(d => new Point(
                answer.Nearest is null ? DesignWords.Name(d.First) : "nearest", d.Second.Css, d.Second.Marker, d.First.PricePlanned,
                d.First.Highest, d.First.HighestTps?.Low ?? d.First.Highest, d.First.HighestTps?.High ?? d.First.Highest));
        return answer is { LimitNow: { Tps: > 0 and var now }, First.Outcome: not PlanOutcome.AlreadyMet }
            ? designs.Prepend(new Point("the scenario", "rest", SeriesMarker.Circle, answer.First.PriceNow, now, now, now)) : designs;
    }

    private sealed record Point(string Name, string Css, SeriesMarker Marker, double Price, double Tps, double Low, double High);
}
