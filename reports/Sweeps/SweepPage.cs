using Aurigraph.Experiment.Sweeps;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Sweeps;

/// <summary>The page of a sweep: its rows, the effect of each key on each figure, the Pareto front, and the runs that failed.</summary>
internal static class SweepPage
{
    private const int PanelWidth = 352;
    private const int RowsMax = 50;

    public static IEnumerable<Block> Body(SweepResult result)
    {
        (string Figure, IReadOnlyList<MainEffect> Effects)[] figures = [.. result.Plan.Figures.Select(f => (f, MainEffect.Of(result, f)))];
        return
        [
            .. SweepText.Warnings(result).Select(warning => new Prose(warning, ProseStyle.Warning)),
            .. UnlessEmpty(Rows(result)),
            .. figures.Select(f => Multiples(f.Figure, f.Effects, unmeasured: result.Runs.Count(r => r.Figure(f.Figure) is null))),
            .. UnlessEmpty(Effects(result, [.. figures.SelectMany(f => f.Effects)])),
            .. Front(result.Plan, ParetoFront.Of(result)),
            .. UnlessEmpty(Failures(result)),
        ];
    }

    private static IReadOnlyList<Block> UnlessEmpty(ReportTable table) => table.Rows.Count == 0 ? [] : [new Section(Shortened(table))];

    private static ReportTable Shortened(ReportTable table) => table.Rows.Count <= RowsMax ? table : table with
    {
        Rows = [.. table.Rows.Take(RowsMax)],
        Note = $"The first {RowsMax} of {table.Rows.Count} rows; sweep.json has all. {table.Note}",
    };

    private static Section Multiples(string figure, IReadOnlyList<MainEffect> effects, int unmeasured)
    {
        EffectPoint[] points = [.. effects.SelectMany(e => e.Levels).SelectMany(l => l.Points)];
        string drawn = points.Length == 0 ? "" : "Grey: a run; blue: the mean"
            + (points.Any(p => p.IsAtLeast) ? "; rings: lower bounds, because transactions were still pending" : "")
            + (unmeasured > 0 ? $"; {Counted.Of(unmeasured, "run")} did not measure it" : "");
        // A key has the same place under every figure.
        IEnumerable<Figure> panels = effects.OrderBy(e => e.Key.Path, StringComparer.Ordinal)
            .Select(effect => Panel(effect, PlotAxis.OfFigure("", figure, points.Max(p => p.Figure))));
        return new Section(new Heading(SweepText.Finding(figure, effects), drawn), new Box(panels) { Css = "multiples" });
    }

    private static Figure Panel(MainEffect effect, Axis y)
    {
        IReadOnlyList<EffectLevel> levels = effect.Levels;
        bool isNumbered = !effect.IsBinned
            && levels.Any(l => (SvgCanvas.TextWidth(l.Name) + 4) * levels.Count > PanelWidth - ScatterPlot.Margins);
        double Place(int level, EffectPoint point) => effect.IsBinned ? point.Value.Number!.Value : level;
        Axis x = effect.IsBinned ? PlotAxis.OfNumbers("", effect.Key.Unit, levels[^1].Points[^1].Value.Number!.Value)
            : PlotAxis.OfNames([.. levels.Select((l, i) => isNumbered ? $"({i + 1})" : l.Name)]);
        var plot = new ScatterPlot(x, y, [.. levels.SelectMany((l, i) => l.Points.Select(p => (Place(i, p), p.Figure, p.IsAtLeast)))],
            [.. levels.Select((l, i) => (l.Points.Average(p => Place(i, p)), l.Mean, ""))],
            IsJoined: levels.All(l => l.Points[0].Value.Number is not null));
        string finding = SweepText.Finding(effect.Figure, [effect]);
        return new Figure(new Heading(effect.Key.Path) { IsMinor = true }, () => plot.Draw("multiple", PanelWidth, 220, finding))
        {
            Notes = isNumbered ? [Prose.Note(string.Join("; ", levels.Select((l, i) => $"({i + 1})\u00a0{l.Name}")))] : [],
        };
    }

    private static ReportTable Rows(SweepResult result) => new("rows", "Each row against the unchanged scenario",
        result.Unchanged.Count > 1 ? "Mean change over the seeds, ± its 95 % interval" : "With one seed, the noise is unknown",
        [new("Row", ColumnKind.Head), .. result.Plan.Figures.Select(f => new TableColumn(f, ColumnKind.Strong)), new("Remark")],
        [.. RowEffect.Table(result)]);

    private static ReportTable Effects(SweepResult result, List<MainEffect> effects) => new("effects", "Main effects",
        "Means over all other keys and seeds; the effect is the highest mean minus the lowest",
        [new("Figure", ColumnKind.Head), new("Key", ColumnKind.Code), new("Lowest mean"), new("Highest mean"),
            new("Effect", ColumnKind.Strong), new("Noise", ColumnKind.Number)],
        [.. effects.Select(e => new[]
        {
            e.Figure, e.Key.Path, $"{SweepText.Mean(e.Figure, e.Lowest)} at {e.Lowest.Name}",
            $"{SweepText.Mean(e.Figure, e.Highest)} at {e.Highest.Name}", MetricText.Format(e.Figure, e.Size),
            MetricText.Format(e.Figure, MainEffect.SeedDeviation(result, e.Figure)),
        })])
    {
        Note = "Noise is the standard deviation between the seeds of a combination. Only a full grid separates the keys completely: "
            + "keys that change together share their effects.",
    };

    private static IReadOnlyList<Block> Front(SweepPlan plan, ParetoFront front)
    {
        (string x, string y) = (plan.Pareto[0].Metric, plan.Pareto[1].Metric);
        string finding = SweepText.Finding(front);
        string goals = string.Join(" and ", plan.Pareto.Select(g => $"{(g.IsMaximised ? "higher" : "lower")} {g.Metric}"));
        var heading = new Heading(finding, $"Better: {goals}. Blue: the front"
            + (front.LeftOut > 0 ? $". Left out: {front.LeftOut} with a missing figure, a lower bound or a safety violation" : ""));
        if (front.All.Count == 0)
            return [new Section(heading)];
        var plot = new ScatterPlot(PlotAxis.OfFigure(x, x, front.All.Max(p => p.X)), PlotAxis.OfFigure(y, y, front.All.Max(p => p.Y)),
            [.. front.All.Select(p => (p.X, p.Y, false))], [.. front.Best.Select(p => (p.X, p.Y, $"{p.Run.Combination}"))], IsJoined: true);
        var table = new ReportTable("front", "Combinations on the front", "Means over the seeds",
            [new("No.", ColumnKind.Head), new("Values", ColumnKind.Code), new(x, ColumnKind.Strong), new(y, ColumnKind.Strong),
                new("Thresholds")],
            [.. front.Best.Select(p => new[]
            {
                $"{p.Run.Combination}", Values(plan, p.Run), MetricText.Format(x, p.X), MetricText.Format(y, p.Y),
                p.Holds ? "hold" : "fail",
            })]);
        string Draw(bool narrow) => narrow ? plot.Draw("narrow", PanelWidth, 300, finding) : plot.Draw("wide", 720, 360, finding);
        return [new Section(Figure.Of(heading, Draw)), .. UnlessEmpty(table)];
    }

    private static ReportTable Failures(SweepResult result) => new("failures", "Runs that failed", "Safety violations first",
        [new("Run", ColumnKind.Head), new("Values", ColumnKind.Code), new("Seed", ColumnKind.Number), new("Failed")],
        [.. result.Unsafe.Union(result.Runs.Where(r => r.FailedThresholds > 0)).Select(r => new[]
        {
            $"{r.Number}", Values(result.Plan, r.Run), $"{r.Run.Seed}", string.Join("; ", r.Violations.Take(1).Concat(r.Unmet)),
        })]);

    private static string Values(SweepPlan plan, PlannedRun run) =>
        string.Join(", ", plan.Overrides(run).DefaultIfEmpty("those of the scenario"));
}
