using Aurigraph.Experiment;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>Reports what each change between two scenarios gave.</summary>
public static class AttributionReport
{
    private const int ValuesMax = 56;

    /// <summary>The report of a comparison of scenarios.</summary>
    /// <param name="attribution">What each change gave.</param>
    /// <param name="outcomes">What the rules found.</param>
    /// <param name="page">Path of the page, as the terminal tells it to the reader.</param>
    public static Report Of(ChangeAttribution attribution, IReadOnlyList<ChangeOutcome> outcomes, string page)
    {
        ArgumentNullException.ThrowIfNull(attribution);
        ArgumentNullException.ThrowIfNull(outcomes);
        Prose[] notes = [.. AttributionText.Notes(attribution).Select(Prose.Note)];
        List<Block> body = [new Section([Table(attribution), .. notes])];
        if (outcomes.Count > 0)
            body.Add(new Section(Rules(outcomes)));
        return new Report("what each change gave", AttributionText.Headline(attribution), attribution.Caveats)
        {
            Title = $"From {attribution.NameA} to {attribution.NameB}",
            Subjects = [new($"{attribution.NameA} to {attribution.NameB}, simulated")],
            Body = body,
            Summary = [ShortTable(attribution), .. notes, .. ComparisonReport.Closing(outcomes, page)],
        };
    }

    private static ReportTable Rules(IReadOnlyList<ChangeOutcome> outcomes) => new("rules", "Rules", "By the runs with the first seed",
        [new("Fails if", ColumnKind.Head), new("Verdict", ColumnKind.Verdict), new("Found")],
        [.. outcomes.Select(o => new[] { o.Rule.Expression, o.Applies ? "fails" : "holds", o.Text })]);

    /// <summary>For a terminal, which has the values last and shortens them.</summary>
    private static ReportTable ShortTable(ChangeAttribution of) => ReportTable.Of(
        [new("change"), .. AttributedFigure.All.Select(f => new TableColumn(f.Name, ColumnKind.Number)), new("values")],
        AttributionText.Rows(of).Select(row => (string[])[row[0], .. row[2..], Shortened(row[1])]));

    private static string Shortened(string values) => values.Length <= ValuesMax ? values : values[..(ValuesMax - 1)] + "…";

    private static ReportTable Table(ChangeAttribution of) => new("changes", "What each change gave",
        "Bars: the size of a figure or effect, on one scale for each column; orange: clearly worse",
        [new("Change", ColumnKind.Head), new("Values", ColumnKind.Code), .. AttributedFigure.All.Select(f => Column(of, f))],
        [.. AttributionText.Rows(of)]) { Css = "stacked changes" };

    private static TableColumn Column(ChangeAttribution of, AttributedFigure figure)
    {
        int worse = MetricTable.UnitOf(figure.Metric) == MetricUnit.Rate ? -1 : 1;
        (double Size, bool IsWorse) Bar(PairedDifference? effect) =>
            (Math.Abs(effect?.Mean ?? 0), effect is { IsClear: true } && Math.Sign(effect.Mean) == worse);
        List<(double Size, bool IsWorse)> bars =
            [(figure.Mean(of.A) ?? 0, false), .. of.Ranked.Select(c => Bar(figure.Between(c.Before, c.After)))];
        if (of.Changes.Count > 1)
            bars.Add(Bar(of.Interaction(figure)));
        bars.Add((figure.Mean(of.B) ?? 0, false));
        double longest = bars.Max(b => b.Size);
        return new TableColumn(char.ToUpperInvariant(figure.Name[0]) + figure.Name[1..])
        {
            Bars = [.. bars.Select(b => (longest > 0 ? b.Size / longest : 0, b.IsWorse))],
        };
    }
}
