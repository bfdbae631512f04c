using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Tables;

/// <summary>The tables of a capacity report. Their length is limited; a note counts the missing rows and names the CSV file that has
/// all.</summary>
internal static class CapacityTables
{
    private const int RowsMax = 60;

    /// <summary>Inputs that explain at least this share of the variance have a row.</summary>
    private const double Explains = 0.005;

    /// <summary>One row for each scenario, with its figures at 70 % of the knee.</summary>
    public static ReportTable Scenarios(StudyView view) =>
        new("scenarios", CapacityFindings.Scenarios(view), $"{view.Study.ServiceLevel}; finality and memory at 70 % of the knee",
        [new("Scenario", ColumnKind.Head), new("Verdict", ColumnKind.Verdict), new("Sustained TPS", ColumnKind.Strong),
         new("Planned", ColumnKind.Number), new("Claimed", ColumnKind.Number),
         new("p95 / p99", ColumnKind.Number), new("Memory left", ColumnKind.Number), new("Container lost", ColumnKind.Number),
         new("First limit"), new("Condition or reason")],
        [.. view.Scenarios.Select(s => new[]
        {
            s.Label, Go(s.Decision.Verdict), Sustained(s),
            s.Need > 0 ? NumberFormat.Short(s.Need) : NumberFormat.Nothing,
            s.ThroughputClaim is { Rate: { } rate } ? NumberFormat.Short(rate) : NumberFormat.Nothing, Percentiles(s),
            s.Headroom is { } free ? NumberFormat.Percent(free) : NumberFormat.Nothing,
            s.Capacity.Knee is null ? NumberFormat.Nothing : CapacityWords.Gap(s.Capacity),
            CapacityFindings.FirstLimit(s), s.Capacity.Knee is null ? s.Capacity.Remark : s.Reason,
        })]);

    /// <summary>The early knees of the scenarios that a stopped study did not finish.</summary>
    public static ReportTable Unfinished(StudyView view) =>
        new("unfinished", $"The study was stopped with {NumberFormat.Plural(view.Study.Unfinished.Count, "scenario")} unfinished",
        "Estimates without intervals, which may not meet the service level; a calculated one is the lowest ceiling",
        [new("Scenario", ColumnKind.Head), new("Estimated knee, TPS", ColumnKind.Strong), new("Basis")],
        [.. view.Study.Unfinished.Select(s => new[]
        {
            ScenarioLabel.Long(s.Experiment.Name),
            s.Knee switch { null => NumberFormat.Nothing, { Tps: > 0 } knee => NumberFormat.Short(knee.Tps), _ => "no knee" },
            s.Knee?.BasisName ?? NumberFormat.Nothing,
        })]);

    /// <summary>Claims and their projections.</summary>
    public static ReportTable Claims(StudyView view) => new("claims", CapacityFindings.Claims(view),
        view.Subject is { Capacity.Drawn: not null }
        ? "Intervals cover 90 % of the random samples of all uncertain inputs, your choices included"
        : $"Intervals contain 90 % of {NumberFormat.Plural(view.Study.Seeds.Count, "seed")} with costs that vary within their uncertainty",
        [new("Claim", ColumnKind.Head), new("Scenario"), new("Claimed", ColumnKind.Number), new("Projected", ColumnKind.Strong),
         new("Interval", ColumnKind.Number), new("Verdict", ColumnKind.Verdict), new("Why"), new("Source")],
        [.. view.OwnClaims.Select(c => new[] { c.Text, ScenarioLabel.Long(c.Scenario), c.Claimed, c.Projected, c.Interval,
            ClaimRow.Word(c.Outcome), c.Why, view.Titles(c.Source) })])
    { Note = ClaimsLeft(view) };

    /// <summary>The closed-form ceilings of a scenario, with the gain from a quarter more of the resource if any was
    /// simulated.</summary>
    public static ReportTable Ceilings(ScenarioView scenario)
    {
        IReadOnlyList<RelaxationGain> gains = scenario.Capacity.Gains;
        string[] Gain(Ceiling ceiling) => gains.Count == 0 ? []
            : gains.FirstOrDefault(g => g.Resource == ceiling.Resource) is { } gain ? [NumberFormat.Change(gain.Gain)]
            : [NumberFormat.Nothing];
        TableColumn[] gainColumn = gains.Count == 0 ? [] : [new("Gain", ColumnKind.Number)];
        return new($"ceilings-{scenario.Series.Css}", CapacityFindings.Ladder(scenario),
            gains.Count == 0 ? "Calculated TPS, lowest first"
                : "Calculated TPS, lowest first. The gain is how much the simulated load rises with a quarter more of "
                    + "the resource, or the next whole core",
            [new("Resource", ColumnKind.Head), new("Where"), new("Ceiling", ColumnKind.Strong), .. gainColumn,
             new("Formula", ColumnKind.Code), new("Law")],
            [.. scenario.Ceilings.Take(RowsMax).Select(c => (string[])[CapacityWords.Ceiling(c), c.Where,
                NumberFormat.Short(c.Tps), .. Gain(c), c.Formula, c.Law])])
        {
            Note = string.Join(". ", new[] { scenario.Ceilings.All(c => c.BoundsCommits) ? "" : CapacityWords.Marked,
                Left(scenario.Ceilings.Count, "ceilings.csv") }.Where(n => n.Length > 0)),
        };
    }

    /// <summary>Lowest ceiling and simulated knee of every scenario.</summary>
    public static ReportTable Order(StudyView view) =>
        new("order", CapacityFindings.Order(view),
        "The lowest calculated ceiling beside the simulated knee, which is the highest sustained load",
        [new("Scenario", ColumnKind.Head), new("Nodes", ColumnKind.Number), new("Lowest ceiling"), new("Calculated", ColumnKind.Number),
         new("Simulated knee", ColumnKind.Strong), new("Difference", ColumnKind.Number)],
        [.. view.Scenarios.Select(s => new[]
        {
            s.Label, NumberFormat.Count(s.Nodes), s.LowestCeiling is { } lowest ? CapacityWords.Resource(lowest.Resource)
                : NumberFormat.Nothing, s.LowestCeiling is { } low ? NumberFormat.Short(low.Tps) : NumberFormat.Nothing, Sustained(s),
            s is { Capacity.Knee: { } knee, LowestCeiling: { Tps: > 0 } ceiling }
                ? NumberFormat.Change(knee.Mid / ceiling.Tps - 1) : NumberFormat.Nothing,
        })]);

    /// <summary>The errors of projections in the last comparison with a live run.</summary>
    public static ReportTable Live(StudyView view, LiveComparison live) =>
        new("live", $"{LiveWords.Title}: {LiveWords.Finding(live)}", LiveWords.Drawn(live, view.Study.Environment),
        [new("Figure", ColumnKind.Code), new("Projected", ColumnKind.Number), new("Measured", ColumnKind.Number),
         new("Error", ColumnKind.Strong)],
        [.. live.Figures.Take(RowsMax).Select(f => new[] { f.Metric, ProjectionTable.ValueText(f.Metric, f.Projected),
            ProjectionTable.ValueText(f.Metric, f.Measured), ProjectionTable.ErrorText(f.ErrorPercent) })])
    { Note = Left(live.Figures.Count, "capacity.json") };

    /// <summary>The inputs that move the knee most.</summary>
    public static ReportTable Inputs(ScenarioView scenario) =>
        new("inputs", CapacityFindings.Tornado(scenario), $"Knee of {scenario.Label} when one input moves through its 90 % range, TPS",
        [new("Input", ColumnKind.Head), new("As stated", ColumnKind.Number), new("Uncertainty", ColumnKind.Number),
         new("Knee at high cost", ColumnKind.Number), new("Knee at low cost", ColumnKind.Number)],
        [.. scenario.Capacity.Inputs.Take(RowsMax).Select(i => new[] { CapacityWords.Capital(CapacityWords.Input(i.Input, i.Owner)),
            i.Value, i.Span.Length > 0 ? i.Span : $"± {NumberFormat.Percent(i.Uncertainty)}", NumberFormat.Short(i.KneeWhenDear),
            NumberFormat.Short(i.KneeWhenCheap) })]);

    /// <summary>The share of draws in which each scenario sustains the most.</summary>
    public static ReportTable BestDesigns(StudyView view)
    {
        DesignShare most = view.Study.BestDesigns.MaxBy(b => b.Best)!;
        return new("best-designs",
            $"{ScenarioLabel.Long(most.Scenario)} sustains the most in {NumberFormat.Count(most.Best)} of "
                + $"{NumberFormat.Count(most.Draws)} random samples",
            "All uncertain inputs are sampled together; an input that several scenarios state alike has the same value in all of them",
            [new("Scenario", ColumnKind.Head), new("Best in", ColumnKind.Strong), new("Low, 5 %", ColumnKind.Number),
             new("Median", ColumnKind.Number), new("High, 95 %", ColumnKind.Number), new("Does not fit", ColumnKind.Number)],
            [.. view.Study.BestDesigns.Select(b => (b, Drawn: view.Study.Scenarios.First(s => s.Name == b.Scenario).Drawn!))
                .Select(d => new[]
            {
                ScenarioLabel.Long(d.b.Scenario), NumberFormat.Percent((double)d.b.Best / Math.Max(1, d.b.Draws)),
                NumberFormat.Short(d.Drawn.Low), NumberFormat.Short(d.Drawn.Median), NumberFormat.Short(d.Drawn.High),
                NumberFormat.Percent((double)d.Drawn.Misfits / Math.Max(1, d.Drawn.Count)),
            })]);
    }

    /// <summary>The uncertain inputs that matter, with the share of the variance that each explains.</summary>
    public static ReportTable Sensitivities(ScenarioView scenario, DrawnCapacity drawn) => new($"sensitivities-{scenario.Series.Css}",
        $"{scenario.Label}: " + (drawn.MeasureFirst is { } first
            ? $"knowing {CapacityWords.Input(first.Input)} would narrow the interval by {NumberFormat.Percent(first.Narrowing)}"
            : "knowing a single input would hardly narrow the interval"),
        "Share of the variance of sustained TPS (its logarithm, by formulas) that an input explains, alone and together with others; "
            + "width of the interval if it were known",
        [new("Input", ColumnKind.Code), new("As stated", ColumnKind.Number), new("Range"), new("Alone", ColumnKind.Number),
         new("Total", ColumnKind.Strong), new("Interval if known", ColumnKind.Number), new("Source")],
        [.. drawn.Inputs.Where(i => i.Total >= Explains).Take(RowsMax).Select(i => new[] { i.Input.Path, i.Input.Nominal,
            i.Input.Span, NumberFormat.Percent(Math.Clamp(i.First, 0, Math.Min(1, i.Total))), NumberFormat.Percent(Math.Min(1, i.Total)),
            $"{NumberFormat.Short(i.WidthIfKnown)} wide, {NumberFormat.Change(-i.Narrowing)}", i.Input.Source })])
    {
        Note = drawn.Inputs.Count(i => i.Total < Explains) switch
        {
            0 => "",
            1 => "One more input explains less than half a percent: sensitivities.csv.",
            var n => $"{NumberFormat.Count(n)} more inputs explain less than half a percent each: sensitivities.csv.",
        },
    };

    /// <summary>Figures of the sources that contradict each other.</summary>
    public static ReportTable Contradictions(StudyView view) => new("contradictions", CapacityFindings.Contradictions(view),
        "Pairs of figures that contradict each other, and how this study treats them",
        [new("No.", ColumnKind.Number), new("One figure", ColumnKind.Head), new("The other"), new("Where"), new("Treatment")],
        [.. view.Study.Contradictions.Take(RowsMax).Select(ContradictionRow.Of)
            .Select(c => new[] { NumberFormat.Count(c.Number), c.First, c.Second, view.Titles(c.Where), c.Treatment })])
    { Note = Left(view.Study.Contradictions.Count, "contradictions.csv") };

    /// <summary>The points of one curve for all scenarios.</summary>
    public static ReportTable Curve(StudyView view, string name)
    {
        (ScenarioView Scenario, CapacityCurve Curve)[] curves =
            [.. view.Scenarios.SelectMany(s => s.Capacity.Curves.Where(c => c.Name == name).Select(c => (s, c)))];
        bool isAge = name == Ageing.CurveName;
        string drawn = isAge
            ? "The highest load as the state grows. It was simulated at the start and at the horizon; the ages between are estimates"
            : $"{curves[0].Curve.OutputLabel} against {curves[0].Curve.InputLabel}, simulated";
        // Ages run from seconds to years, so no single unit fits them all.
        string Input(double x) => isAge ? NumberFormat.Span(TimeSpan.FromDays(x).TotalSeconds) : NumberFormat.Short(x);
        return new($"curve-{name}", CapacityFindings.Curve(view, name), drawn,
            [new("Scenario", ColumnKind.Head), new(isAge ? "age of the ledger" : curves[0].Curve.InputLabel, ColumnKind.Number),
             new(curves[0].Curve.OutputLabel, ColumnKind.Strong)],
            [.. curves.SelectMany(c => c.Curve.Points.Select(p =>
                new[] { c.Scenario.Label, Input(p.X), p.Y is { } y ? NumberFormat.Short(y) : "nothing" })).Take(4 * RowsMax)])
        {
            Note = isAge ? string.Join(' ', curves.Select(c => Growth(c.Scenario, c.Curve))) : "",
        };
    }

    /// <summary>Says how a scenario's state has grown at the end of its curve against the age.</summary>
    private static string Growth(ScenarioView scenario, CapacityCurve curve)
    {
        (double tps, double seconds) = (curve.Level ?? 0, TimeSpan.FromDays(curve.Points[^1].X).TotalSeconds);
        ExperimentDefinition steady = MeanLoad.For(scenario.Capacity.Experiment, tps, scenario.Capacity.Experiment);
        double mean = tps * (steady.Workload.MeanShare ?? 1);
        string state = RecordLoad.Of(new Ageing(steady, tps).At(seconds)) is { } records
            ? $"has {NumberFormat.Short(records.Count)} records, which take {NumberFormat.Bytes(records.StoredBytes)}"
            : "has more accounts";
        return $"After {NumberFormat.Span(seconds)} at {NumberFormat.Short(mean)} TPS, {scenario.Label} {state}.";
    }

    /// <summary>The verdict as text.</summary>
    public static string Go(GoVerdict verdict) => verdict switch { GoVerdict.Go => "go", GoVerdict.GoIf => "go if", _ => "no" };

    /// <summary>"60K", "≥ 2.0M", or a dash.</summary>
    public static string Sustained(ScenarioView scenario) => scenario.Capacity switch
    {
        { Knee: { } knee } => NumberFormat.Short(knee.Mid),
        { Outcome: CapacityOutcome.Unbounded } => $"≥ {NumberFormat.Short(StudyView.HighestSustained(scenario.Capacity))}",
        _ => NumberFormat.Nothing,
    };

    /// <summary>"67 / 94 ms" at 70 % of the knee.</summary>
    public static string Percentiles(ScenarioView scenario) =>
        scenario.Capacity.AtSeventyPercent?.Result.Finality is { P95: { } p95, P99: { } p99 }
        ? $"{NumberFormat.MillisecondsBare(p95)} / {NumberFormat.Milliseconds(p99)}"
        : NumberFormat.Nothing;

    private static string ClaimsLeft(StudyView view)
    {
        int general = view.Claims.Count - view.OwnClaims.Count;
        int open = view.OwnClaims.Count(claim => claim.Outcome == ClaimOutcome.NotJudged);
        string uncounted = open == 0 ? "" : $"The title leaves out {NumberFormat.Plural(open, "claim")} that could not be judged.";
        return general == 0 ? uncounted
            : $"{uncounted} {NumberFormat.Plural(general, "verdict")} on claims about any network: claims.csv.".TrimStart();
    }

    private static string Left(int count, string file) =>
        count > RowsMax ? $"The first {RowsMax} of {NumberFormat.Count(count)}; all are in {file}." : "";
}
