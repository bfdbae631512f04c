using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison;

/// <summary>Reports two results side by side.</summary>
public static class ComparisonReport
{
    /// <summary>The report of a comparison.</summary>
    /// <param name="comparison">The comparison.</param>
    /// <param name="outcomes">What its rules found.</param>
    /// <param name="page">Path of the page, as the terminal tells it to the reader.</param>
    public static Report Of(ResultComparison comparison, IReadOnlyList<ChangeOutcome> outcomes, string page)
    {
        ArgumentNullException.ThrowIfNull(comparison);
        ArgumentNullException.ThrowIfNull(outcomes);
        string notes = comparison.Notes.Count == 0 ? "Same scenario name, seed and version." : string.Join(' ', comparison.Notes);
        return new Report("comparison", Sentence(comparison), comparison.Caveats)
        {
            Title = $"{comparison.A.Name} and {comparison.B.Name}",
            Subjects = [new($"A: {comparison.A.Path}"), new($"B: {comparison.B.Path}")],
            Lead = [Prose.Beneath(notes)],
            Body = Body(comparison, outcomes),
            Summary = Summary(comparison).Concat(Closing(outcomes, page)),
            Assets = new PageAssets("capacity.css"),
        };
    }

    /// <summary>The end of any comparison in a terminal: the rules, and the page.</summary>
    internal static IEnumerable<Block> Closing(IReadOnlyList<ChangeOutcome> outcomes, string page) =>
        [new Facts([.. outcomes.Select(o => new Fact(o.Applies ? "FAIL" : "ok", $"{o.Rule.Expression}: {o.Text}")), new("page", page)])];

    private static IEnumerable<Block> Body(ResultComparison comparison, IReadOnlyList<ChangeOutcome> outcomes)
    {
        if (outcomes.Count > 0)
            yield return new Section(Rules(outcomes));
        var heading = new Heading("Changes relative to A", "Bars to the right: higher in B; bars are cut at ± 100 %");
        yield return new Section(Figure.Of(heading, narrow => ChangeBars.Draw(comparison, narrow)));
        yield return new Section(Figures(comparison));
    }

    private static IEnumerable<Block> Summary(ResultComparison comparison)
    {
        yield return new Facts(new Fact("A", comparison.A.Path), new Fact("B", comparison.B.Path));
        yield return new Bullets(comparison.Notes.Select(note => $"note: {note}"));
        string[] figures = ["A", "B", "change", comparison.HasNoise ? "noise" : ""];
        yield return ReportTable.Of([new("metric"), .. figures.Select(name => new TableColumn(name, ColumnKind.Number))],
            comparison.Figures.Select(f => new[] { f.Name, f.TextA, f.TextB, f.Change, f.NoiseText }));
        yield return Prose.Note(Alike(comparison));
        yield return Prose.Note(SeedNoise.Source(comparison));
        yield return new Bullets(
            comparison.Words.Select(w => w.A == w.B ? $"{w.Name}: {w.A} in both" : $"{w.Name}: {w.A} in A; {w.B} in B"));
    }

    private static string Sentence(ResultComparison comparison)
    {
        if (comparison.Figures.Count == 0)
            return $"{comparison.A.Name} and {comparison.B.Name} have no scenario in common.";
        string[] main = comparison.A.Kind == ResultKind.Run ? ["throughput.committedTps", "finality.p95"] : ["kneeTps.mid"];
        IEnumerable<string> parts = comparison.Figures.Where(f => main.Contains(f.Metric)).Take(3)
            .Select(f => $"{ShortName(f)} {NumberFormat.Range(f.TextA, f.TextB)} ({f.Change})");
        return $"From {comparison.A.Name} to {comparison.B.Name}: {string.Join("; ", parts)}.";
    }

    private static string ShortName(ComparedFigure figure) => figure switch
    {
        { Scenario.Length: > 0 } => Capacity.Wording.ScenarioLabel.Long(figure.Scenario),
        { Metric: "finality.p95" } => "p95",
        _ => "committed",
    };

    /// <summary>The number of figures that are not listed.</summary>
    private static string Alike(ResultComparison comparison) =>
        $"{NumberFormat.Plural(comparison.Alike, "other figure differs", "other figures differ")} by less than "
            + $"{NumberFormat.Percent(ResultComparison.Tolerance)}.";

    private static ReportTable Rules(IReadOnlyList<ChangeOutcome> outcomes)
    {
        int applied = outcomes.Count(o => o.Applies);
        return new("rules",
            applied == 0 ? "All changes are accepted"
            : $"{NumberFormat.Word(applied)} of {NumberFormat.WordInside(outcomes.Count)} {(outcomes.Count == 1 ? "change" : "changes")} "
                + $"{(applied == 1 ? "is" : "are")} not accepted",
            "Choose the rules with --fail-on",
            [new("Rule", ColumnKind.Code), new("Verdict", ColumnKind.Verdict), new("Found")],
            [.. outcomes.Select(o => new[] { o.Rule.Expression, o.Applies ? "fails" : "ok", o.Text })]);
    }

    private static ReportTable Figures(ResultComparison comparison) =>
        new("figures", $"{NumberFormat.Plural(comparison.Figures.Count + comparison.Words.Count, "figure")} side by side",
        "The most important figures, then all that differ by 1 % or more; a dash means that nothing was measured",
        [new("Metric", ColumnKind.Head), new("A", ColumnKind.Number), new("B", ColumnKind.Strong), new("Change", ColumnKind.Number)],
        [.. comparison.Figures.Select(f =>
            new[] { f.Name, f.TextA, f.TextB, f.Noise is null ? f.Change : $"{f.Change} (noise {f.NoiseText})" }),
         .. comparison.Words.Select(w => new[] { w.Name, w.A, w.B, w.A == w.B ? "same" : "differs" })])
    { Note = $"{Alike(comparison)} {SeedNoise.Source(comparison)}" };
}
