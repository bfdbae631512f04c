using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.TimeCharts;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>Renders report.html: a single file without network requests, which a policy in its head forbids. Order: throughput, finality
/// and memory, verdict, other figures, charts, tables, environment.</summary>
internal static class RunPage
{
    /// <summary>The page as text. Equal input gives equal text.</summary>
    public static string Html(RunResult result, ExperimentDefinition experiment, string resolvedYaml, RunReportOptions options)
    {
        var verdict = Verdict.Of(result, experiment);
        StringBuilder html = new();
        PageFrame.Open(html, $"Run {result.Scenario}, seed {result.Seed}", ["page.css", "uPlot.min.css", "time-charts.css"], Script);
        Header(html, result, options);
        html.Append("<main>\n").Append(KeyFigures.First(result, experiment));
        html.Append("<h1 class=\"verdict\">").Append(Page.Html.Headline(verdict.Sentence)).Append("</h1>\n<p class=\"beneath\">")
            .Append(Page.Html.Prose($"{verdict.Beneath} {FirstFull.Sentence(result, experiment)}".Trim())).Append("</p>\n");
        html.Append(RunIntervals.OutsideHtml(result)).Append(StandIn.Paragraph(StandIn.Of(result)));
        if (result.Slowdown != 1)
            html.Append("<p class=\"scale\"><b>This is a scale model.</b> ").Append(Page.Html.Prose(ScaleModelText.Meaning(result)))
                .Append("</p>\n");
        html.Append(KeyFigures.Others(result, experiment)).Append(ProjectionTable.Brief(result))
            .Append(PageLists.Violations(result)).Append(PageLists.Events(result));
        Dictionary<string, TimeChart> charts = new(StringComparer.Ordinal)
        {
            [Transactions] = TransactionPanels.Of(result, experiment),
            [Resources] = ResourcePanels.Of(result, experiment),
        };
        OverTime(html, result, experiment, charts);
        html.Append("<section class=\"columns\">\n").Append(FinalityCurveDrawing.Of(result, experiment).Figure())
            .Append("<div class=\"stack\">\n<figure>\n")
            .Append(Page.Html.Heading(Findings.Phases(result), "Mean time of a transaction by phase, ms"))
            .Append(PhasesDrawing.Draw(result, narrow: false)).Append(PhasesDrawing.Draw(result, narrow: true))
            .Append("</figure>\n").Append(PageTables.Elections(result)).Append("</div>\n</section>\n");
        if (result.Projection.Count > 0)
            html.Append("<section>\n").Append(ProjectionTable.Html(result)).Append("</section>\n");
        html.Append(RunIntervals.SectionHtml(result));
        html.Append("<section>\n").Append(PageTables.Containers(result, experiment)).Append("</section>\n")
            .Append(ClusterTable.Html(result));
        html.Append("<section class=\"columns\">\n").Append(MemoryDrawing.Of(result).Figure())
            .Append("<div>\n").Append(PageTables.Thresholds(result)).Append("</div>\n</section>\n");
        html.Append("<section class=\"columns\">\n<div>\n<h2>Scenario, as resolved</h2>\n").Append(ScenarioText.Html(resolvedYaml))
            .Append("</div>\n<div class=\"stack\">\n")
            .Append(PageLists.Warnings(result)).Append(PageLists.Environment(result, experiment, options))
            .Append(PageLists.Omissions(result, options))
            .Append("</div>\n</section>\n</main>\n");
        html.Append("<script type=\"application/json\" id=\"time-data\">").Append(TimeChartJson.Text(charts)).Append("</script>\n<script>")
            .Append(Script)            .Append("</script>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    private const string Transactions = "transactions";
    private const string Resources = "resources";

    private static readonly string Script = $"/*\n{PageFrame.Resource("LICENSE-uPlot.txt")}\n*/\n"
        + PageFrame.Resource("uPlot.iife.min.js") + PageFrame.Resource("time-charts.js");

    private static void Header(StringBuilder html, RunResult result, RunReportOptions options)
    {
        html.Append("<header><span><b>Aurigraph.Sim</b> run report</span><span>")
            .Append(Page.Html.Escape($"{result.Scenario}, {result.Mode}{(result.Partial ? ", partial" : "")}"))
            .Append("</span><span>").Append(Page.Html.Escape($"seed {result.Seed}"));
        if (result.TraceHash.Length > 0)
            html.Append(", trace <code>").Append(Page.Html.Escape(result.TraceHash)).Append("</code>");
        html.Append("</span>");
        if (options.Date is { } date)
            html.Append(FormattableString.Invariant($"<time datetime=\"{date:yyyy-MM-dd}\">{date:d MMM yyyy}</time>"));
        html.Append("</header>\n");
    }

    /// <summary>Writes what happened to transactions, with the list of marks, and then the use of resources.</summary>
    private static void OverTime(
        StringBuilder html, RunResult result, ExperimentDefinition experiment, IReadOnlyDictionary<string, TimeChart> charts)
    {
        int seconds = TimelineSeries.Of(result.Timeline).SecondsPerRow;
        string per = seconds == 1 ? "Per second of the run" : $"Per {seconds} s of the run, finality of the worst second";
        TimeChart transactions = charts[Transactions];
        html.Append("<section>\n").Append(TimeChartHtml.Figure(Transactions, transactions, Page.Html.Heading(Findings.Throughput(result),
            per + (result.Finality.Unfinished > 0 ? "; finality is a lower bound where transactions never became final" : ""))))
            .Append(TimeChartHtml.Marks(transactions)).Append("</section>\n");
        if (charts[Resources].Panels.Count == 0)
            return;
        IReadOnlyList<string> idle = ResourcePanels.Idle(result);
        string unused = idle.Count == 0 ? "" : $"; never above 5 %: {string.Join(", ", idle)}";
        html.Append("<section>\n").Append(TimeChartHtml.Figure(Resources, charts[Resources], Page.Html.Heading(
            FirstFull.Sentence(result, experiment).TrimEnd('.'), $"Fullest container of each role in each interval{unused}")))
            .Append("</section>\n");
    }
}
