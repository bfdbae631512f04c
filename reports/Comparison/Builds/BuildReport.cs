using Aurigraph.Measurement;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Reports.Comparison.Builds;

/// <summary>The report of a comparison of two builds.</summary>
public static class BuildReport
{
    /// <summary>Builds the report.</summary>
    /// <param name="comparison">The comparison.</param>
    /// <param name="caveats">Those of a live run of its scenario.</param>
    /// <param name="pagePath">Where its page is written.</param>
    public static Report Of(BuildComparison comparison, Caveats caveats, string pagePath)
    {
        ArgumentNullException.ThrowIfNull(comparison);
        IReadOnlyList<BuildFigure> figures = comparison.Figures;
        Fact[] facts = [.. FactsOf(comparison)];
        ReportTable ratios = Ratios(figures);
        return new Report("comparison of builds", Verdict(figures), caveats)
        {
            IsAlarming = comparison.Outcomes.Any(outcome => !outcome.Holds),
            Body = [new Section(ratios, new Facts(facts)), new Section(Runs(comparison.Runs, figures))],
            Summary = [ReportTable.Of(ratios.Columns, ratios.Rows), Facts.OfSummary([.. facts, new Fact("report", pagePath)])],
        };
    }

    private static string Verdict(IReadOnlyList<BuildFigure> figures)
    {
        string[] changes = [.. figures.Where(f => f.Differs).Select(f => $"{f.Name} {NumberFormat.Change(f.Ratio!.Estimate - 1)}")];
        if (changes.Length > 0)
            return $"This build differs from the other: {string.Join(", ", changes)}.";
        return figures.All(f => f.IsSame) ? "The two builds are the same within 3 %." : "These runs cannot tell the two builds apart.";
    }

    private static ReportTable Ratios(IReadOnlyList<BuildFigure> figures) => new(
        "ratios", "This build, divided by the other", "Means of all runs, converted to one speed of the machine",
        [
            new("Figure", ColumnKind.Head), new("Other build", ColumnKind.Number), new("This build", ColumnKind.Number),
            new("Ratio", ColumnKind.Strong), new("95 % interval", ColumnKind.Number), new("Finding"),
        ],
        [
            .. figures.Select(f => new[]
            {
                f.Name, MetricText.Format(f.Metric, f.Ratio?.Other), MetricText.Format(f.Metric, f.Ratio?.Own),
                f.Ratio is null ? NumberFormat.Nothing : Factor(f.Ratio.Estimate),
                f.Ratio is null ? NumberFormat.Nothing : $"{Factor(f.Ratio.Low)} to {Factor(f.Ratio.High)}", f.Finding,
            }),
        ]);

    private static string Factor(double ratio) => ratio < 100 ? Invariant($"{ratio:0.00}") : "over 100";

    private static IEnumerable<Fact> FactsOf(BuildComparison comparison)
    {
        IReadOnlyList<BuildRun> runs = comparison.Runs;
        string? version = ResultFile.Text(runs.First(run => !run.IsOfThisBuild).Summary.Document["version"]);
        yield return new Fact("other", $"{comparison.Program}, version {version}");
        double[] speeds = [.. runs.Select(run => run.Speed).OfType<MachineSpeed>().Select(speed => speed.Relative)];
        yield return new Fact("runs", $"{NumberFormat.Plural(runs.Count / 2, "pair")}; " + (speeds.Length == runs.Count
            ? $"the machine had {SpeedWords.Range(speeds.Min(), speeds.Max())} of the reference speed, which the ratios allow for"
            : "they were too short to sample the machine's speed, so nothing is corrected for it"));
        foreach ((string code, int count) in comparison.Disturbances)
            yield return new Fact("warning", Invariant($"{count} of {runs.Count} runs warned of {code}"));
        foreach ((ChangeRule rule, CheckedCondition outcome) in comparison.Rules.Zip(comparison.Outcomes))
            yield return new Fact(outcome.Holds ? "passes" : "fails", $"{rule.Expression}: {outcome.Finding}");
    }

    private static ReportTable Runs(IReadOnlyList<BuildRun> runs, IReadOnlyList<BuildFigure> figures) => new(
        "runs", "Every run", "As measured, in the order in which they ran",
        [
            new("Build", ColumnKind.Head), new("machine speed", ColumnKind.Number),
            .. figures.Select(f => new TableColumn(f.Name, ColumnKind.Number)),
        ],
        [
            .. runs.Select(run => (string[])
            [
                run.IsOfThisBuild ? "this" : "other", MetricText.Format("machineSpeed.relative", run.Speed?.Relative),
                .. figures.Select(f => MetricText.Format(f.Metric, run.Figure(f.Metric))),
            ]),
        ]);
}
