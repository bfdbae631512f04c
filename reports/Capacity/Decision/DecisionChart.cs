using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>One figure of all plans and the recommended design, each on a row with its intervals and its claim. The scale is logarithmic,
/// because claims and projections are far apart.</summary>
/// <param name="Title">The figure.</param>
/// <param name="Drawn">The load at which it was taken.</param>
/// <param name="Rows">The plans, then the design.</param>
/// <param name="Text">Writes a value with its unit.</param>
internal sealed record DecisionChart(string Title, string Drawn, IReadOnlyList<DecisionChart.Row> Rows, Func<double, string> Text)
{
    private const int Width = 368;
    private const int RowHeight = 26;
    private const int RowsMax = 8;
    private const int Top = 14;
    private const double Left = 92;
    private const double Right = Width - 66;

    private static readonly SeriesStyle Recommended = new("chosen", SeriesMarker.Circle);

    /// <summary>The planned load or the limit, with its name; null if there is none.</summary>
    public (string Name, double Value)? Goal { get; init; }

    /// <summary>The charts of throughput, finality and memory.</summary>
    public static IEnumerable<DecisionChart> Of(StudyView view)
    {
        Plan? design = Recommendation.DesignOf(view);
        string ofDesign = design is null ? "" : $"; {NameOfDesign(view)} at its target", at = $"each at 70 % of its highest load{ofDesign}";
        yield return new("Throughput", $"highest load, transactions a second{ofDesign}",
            RowsOf(view, LedgerMetric.Throughput, "throughput", s => s.Capacity.Knee?.Mid, design?.Target.Tps), NumberFormat.Short)
        {
            Goal = view.Subject is { Need: > 0 and double need } ? ("planned", need) : null,
        };
        yield return new("Finality p95", at, RowsOf(view, LedgerMetric.P95, "finality.p95",
            s => s.Capacity.AtSeventyPercent?.Result.Finality.P95, design?.Trial?.Result.Finality.P95), v => NumberFormat.Milliseconds(v))
        {
            Goal = view.Study.Conditions.FirstOrDefault(c => c is { LimitedFinality: "p95", Limit: > 0 }) is { } p95
                ? ("limit", p95.Limit) : null,
        };
        yield return new("Memory per validator node", at, RowsOf(view, LedgerMetric.Memory, "memory.node.validator",
            s => MemoryOf(s.Capacity.AtSeventyPercent?.Result), MemoryOf(design?.Trial?.Result)), NumberFormat.Bytes);
    }

    /// <summary>The chart for a report.</summary>
    public Figure AsFigure() => new(new Heading(Title, Drawn), () => $"{Draw()}");

    private static string NameOfDesign(StudyView view) => view.Study.Search?.Order is { Qualifies: true } ? "Recommended" : "Nearest";

    private static double? MemoryOf(RunResult? run) =>
        run?.Nodes.Where(n => n.Id.Role == NodeRole.Validator).Average(n => (double?)n.MemoryPeak);

    private static List<Row> RowsOf(StudyView view, LedgerMetric metric, string claimed, Func<ScenarioView, double?> of, double? ofDesign)
    {
        bool isRate = metric == LedgerMetric.Throughput;
        (double, double)? WithError(ScenarioView scenario, double? value, RunResult? run, ExperimentDefinition simulated)
        {
            FinalityWork? work = run is null ? null : FinalityWork.Of(metric, run, simulated);
            return value is { } v && scenario.Capacity.Ledger?.ErrorOf(metric)?.FactorsAt(work) is { } e ? (v * e.Low, v * e.High) : null;
        }
        HashSet<ScenarioView> shown = [.. view.Scenarios.OrderBy(s => s != view.Subject && s != Recommendation.Chosen(view)).Take(RowsMax)];
        List<Row> rows =
        [
            .. view.Scenarios.Where(shown.Contains).Select(s => new Row(s.Label.Length <= 12 ? s.Label : s.Short, s.Series, of(s),
                WithError(s, of(s), s.Capacity.AtSeventyPercent?.Result, s.Capacity.Experiment),
                isRate && s.Capacity.Knee is { } knee ? (knee.Low, knee.High) : null,
                view.Study.Claims.FirstOrDefault(c => c.Scenario == s.Capacity.Name && !c.IsGeneral && c.Metric == claimed)?.Claimed)),
        ];
        if (Recommendation.DesignOf(view) is { } design)
        {
            rows.Add(new Row(
                NameOfDesign(view), Recommended, ofDesign,
                isRate ? design.HighestTps : WithError(view.Subject!, ofDesign, design.Trial?.Result, design.Experiment),
                isRate ? design.DrawnTps : null, null));
        }
        return rows;
    }

    /// <summary>The drawing, which fits every page.</summary>
    public SvgCanvas Draw()
    {
        double[] values = [.. Rows.SelectMany(r => new[] { r.Value, r.Claim, r.Model?.Low, r.Model?.High, r.Inputs?.High, Goal?.Value })
            .OfType<double>().Where(v => v > 0 && double.IsFinite(v)).DefaultIfEmpty(1)];
        Axis axis = Axis.Logarithmic(0.9 * values.Min(), 1.05 * values.Max(), 3) with { Label = Text };
        double bottom = Top + (Rows.Count * RowHeight) + 4;
        var canvas = new SvgCanvas("figures", Width, (int)bottom + 20, $"{Title}: " + string.Join("; ", Rows.Select(r =>
            $"{r.Name} {(r.Value is { } v ? Text(v) : "none")}{(r.Claim is { } claim ? $", claimed {Text(claim)}" : "")}")));
        ChartFrame frame = new(canvas, axis) { Left = Left, Top = Top, Right = Right, Bottom = bottom };
        frame.DrawAxes();
        if (Goal is var (name, goal))
        {
            canvas.Line("slo", frame.X(goal), Top, frame.X(goal), bottom);
            canvas.Text("slo-text mid", frame.X(goal), Top - 4, $"{name} {Text(goal)}");
        }
        foreach ((int index, Row row) in Rows.Index())
        {
            double y = Top + (index * RowHeight) + 15;
            string weight = row.Series == Recommended ? "strong" : "";
            canvas.Text(weight, 0, y + 4, row.Name.Length <= 13 ? row.Name : $"{row.Name[..5]}…{row.Name[^6..]}");
            canvas.Text($"{weight} end".Trim(), Width, y + 4, row.Value is { } value ? Text(value) : "none");
            canvas.Group(row.Series.Css, () => Marks(canvas, row, frame.X, y));
        }
        return canvas;
    }

    private static void Marks(SvgCanvas canvas, Row row, Func<double, double> x, double y)
    {
        if (row.Inputs is var (least, most))
            canvas.Rectangle("fill range", x(least), y - 1, x(most) - x(least), 2);
        if (row.Model is var (low, high))
            canvas.Rectangle("fill range", x(low), y - 4, x(high) - x(low), 8);
        if (row.Claim is > 0 and double claim)
            canvas.Polygon("claim", [(x(claim), y - 6), (x(claim) + 6, y), (x(claim), y + 6), (x(claim) - 6, y)]);
        if (row.Value is > 0 and double value)
            SeriesMark.Draw(canvas, SeriesMarker.Circle, x(value), y, 4.5);
    }

    /// <summary>A plan or the design.</summary>
    /// <param name="Name">Its label.</param>
    /// <param name="Series">Its style.</param>
    /// <param name="Value">The figure with the inputs as stated; null if it has none.</param>
    /// <param name="Model">The 90 % interval from the error of the model.</param>
    /// <param name="Inputs">The 90 % interval that also covers the uncertain inputs.</param>
    /// <param name="Claim">What was claimed for it.</param>
    internal sealed record Row(
        string Name, SeriesStyle Series, double? Value, (double Low, double High)? Model, (double Low, double High)? Inputs, double? Claim);
}
