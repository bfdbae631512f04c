using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>Renders what each change gave as a page: a single file without scripts.</summary>
public static class AttributionPage
{
    /// <summary>The page as text. Equal input gives equal text.</summary>
    public static string Render(ChangeAttribution attribution, IReadOnlyList<ChangeOutcome> outcomes)
    {
        ArgumentNullException.ThrowIfNull(attribution);
        ArgumentNullException.ThrowIfNull(outcomes);
        StringBuilder html = new();
        PageFrame.Open(html, $"From {attribution.NameA} to {attribution.NameB}", ["page.css"]);
        html.Append("<header><span><b>Aurigraph.Sim</b> what each change gave</span><span>")
            .Append(Html.Escape($"{attribution.NameA} to {attribution.NameB}, simulated")).Append("</span></header>\n<main>\n")
            .Append("<h1 class=\"verdict\">").Append(Html.Headline(AttributionText.Headline(attribution))).Append("</h1>\n")
            .Append(StandIn.Paragraph(attribution.StandIn)).Append("<section>\n").Append(TableHtml.Render(Table(attribution)));
        foreach (string note in AttributionText.Notes(attribution))
            html.Append("<p class=\"note\">").Append(Html.Prose(note)).Append("</p>\n");
        html.Append("</section>\n");
        if (outcomes.Count > 0)
        {
            html.Append("<section>\n").Append(TableHtml.Render(new ReportTable("rules", "Rules", "By the runs with the first seed",
                [new("Fails if", ColumnKind.Head), new("Verdict", ColumnKind.Verdict), new("Found")],
                [.. outcomes.Select(o => new[] { o.Rule.Expression, o.Applies ? "fails" : "holds", o.Text })]))).Append("</section>\n");
        }
        html.Append("</main>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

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
