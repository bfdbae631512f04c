using System.Text;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Sweeps;

/// <summary>Renders a sweep as a page: a single file without scripts.</summary>
internal static class SweepPage
{
    private const int PanelWidth = 352;
    private const int RowsMax = 50;

    /// <summary>The page as text. Equal results give equal text.</summary>
    public static string Render(SweepResult result)
    {
        SweepPlan plan = result.Plan;
        StringBuilder html = new();
        PageFrame.Open(html, $"Sweep {plan.Name}", ["page.css", "capacity.css", "sweep.css"]);
        html.Append("<header><span><b>Aurigraph.Sim</b> sweep</span><span>").Append(Html.Escape(plan.Name)).Append("</span><span>")
            .Append(Html.Escape(result.Build)).Append("</span></header>\n<main>\n<h1 class=\"verdict\">")
            .Append(Html.Prose(SweepText.Verdict(result))).Append("</h1>\n");
        if (plan.Description.Length > 0)
            html.Append("<p class=\"beneath\">").Append(Html.Prose(plan.Description)).Append("</p>\n");
        html.Append(StandIn.Paragraph(result.StandIn));
        foreach (string warning in SweepText.Warnings(result))
            html.Append("<p class=\"scale\">").Append(Html.Prose(warning)).Append("</p>\n");
        AppendTable(html, Rows(result));
        List<MainEffect> all = [];
        foreach (string figure in plan.Figures)
        {
            IReadOnlyList<MainEffect> effects = MainEffect.Of(result, figure);
            AppendMultiples(html, figure, effects, result.Runs.Count(r => r.Figure(figure) is null));
            all.AddRange(effects);
        }
        AppendTable(html, Effects(result, all));
        AppendFront(html, plan, ParetoFront.Of(result));
        AppendTable(html, Failures(result));
        html.Append("</main>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    private static void AppendTable(StringBuilder html, ReportTable table)
    {
        if (table.Rows.Count > 0)
            html.Append("<section>\n").Append(Shortened(table)).Append("</section>\n");
    }

    private static string Shortened(ReportTable table) => TableHtml.Render(table.Rows.Count <= RowsMax ? table : table with
    {
        Rows = [.. table.Rows.Take(RowsMax)],
        Note = $"The first {RowsMax} of {table.Rows.Count} rows; sweep.json has all. {table.Note}",
    });

    private static void AppendMultiples(StringBuilder html, string figure, IReadOnlyList<MainEffect> effects, int unmeasured)
    {
        EffectPoint[] points = [.. effects.SelectMany(e => e.Levels).SelectMany(l => l.Points)];
        string drawn = points.Length == 0 ? "" : "Grey: a run; blue: the mean"
            + (points.Any(p => p.IsAtLeast) ? "; rings: lower bounds, because transactions were still pending" : "")
            + (unmeasured > 0 ? $"; {Counted.Of(unmeasured, "run")} did not measure it" : "");
        html.Append("<section>\n").Append(Html.Heading(SweepText.Finding(figure, effects), drawn)).Append("<div class=\"multiples\">\n");
        // A key has the same place under every figure.
        foreach (MainEffect effect in effects.OrderBy(e => e.Key.Path, StringComparer.Ordinal))
            AppendPanel(html, effect, PlotAxis.OfFigure("", figure, points.Max(p => p.Figure)));
        html.Append("</div>\n</section>\n");
    }

    private static void AppendPanel(StringBuilder html, MainEffect effect, Axis y)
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
        html.Append("<figure>\n<h3>").Append(Html.Escape(effect.Key.Path)).Append("</h3>\n")
            .Append(plot.Draw("multiple", PanelWidth, 220, SweepText.Finding(effect.Figure, [effect])));
        if (isNumbered)
        {
            html.Append("<p class=\"note\">").AppendJoin("; ", levels.Select((l, i) => $"({i + 1})&nbsp;{Html.Escape(l.Name)}"))
                .Append("</p>\n");
        }
        html.Append("</figure>\n");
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

    private static void AppendFront(StringBuilder html, SweepPlan plan, ParetoFront front)
    {
        (string x, string y) = (plan.Pareto[0].Metric, plan.Pareto[1].Metric);
        string finding = SweepText.Finding(front);
        string goals = string.Join(" and ", plan.Pareto.Select(g => $"{(g.IsMaximised ? "higher" : "lower")} {g.Metric}"));
        html.Append("<section>\n<figure>\n").Append(Html.Heading(finding, $"Better: {goals}. Blue: the front"
            + (front.LeftOut > 0 ? $". Left out: {front.LeftOut} with a missing figure, a lower bound or a safety violation" : "")));
        if (front.All.Count == 0)
        {
            html.Append("</figure>\n</section>\n");
            return;
        }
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
        html.Append(plot.Draw("wide", 720, 360, finding)).Append(plot.Draw("narrow", PanelWidth, 300, finding))
            .Append("</figure>\n</section>\n");
        AppendTable(html, table);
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
