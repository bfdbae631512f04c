using System.Globalization;
using System.Text;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;

namespace Aurigraph.Reports.Page;

/// <summary>Compares the projection for this machine with the measurements of a live run.</summary>
internal static class ProjectionTable
{
    public static string Html(RunResult result)
    {
        StringBuilder html = new("<div class=\"scroll\">\n<table class=\"projection\">\n");
        html.Append(Page.Html.Caption(Finding(result.Projection),
            "Projected by a simulation of this machine before the run; low and high with costs within their uncertainty"));
        html.Append(
            "<thead><tr><th scope=\"col\">Figure</th><th scope=\"col\" class=\"num\">Projected</th><th scope=\"col\" class=\"num\">Low"
                + "</th><th scope=\"col\" class=\"num\">High</th>"
            + "<th scope=\"col\" class=\"num\">Measured</th><th scope=\"col\" class=\"num\">Error</th></tr></thead>\n<tbody>\n");
        foreach (ProjectedFigure figure in result.Projection)
        {
            html.Append("<tr><th scope=\"row\"><code>").Append(Page.Html.Escape(figure.Metric)).Append("</code></th>")
                .Append(Cell("projected", figure, figure.Projected)).Append(Cell("low", figure, figure.Low))
                .Append(Cell("high", figure, figure.High)).Append(Cell("measured", figure, figure.Measured))
                .Append("<td class=\"num\" data-name=\"error\"><b>").Append(ErrorText(figure)).Append("</b></td></tr>\n");
        }
        html.Append("</tbody>\n</table>\n</div>\n");
        if (result.ProjectedBottleneck is { } bottleneck)
            html.Append("<p class=\"note\">Projected bottleneck: ").Append(Page.Html.Escape(Place(bottleneck))).Append("; measured: ")
                .Append(Page.Html.Escape(Place(result.Bottleneck))).Append(".</p>\n");
        if (result.ProjectionGuesses.Count > 0)
        {
            html.Append("<h3>Assumptions of the projection besides its cost table</h3>\n<ul class=\"lines guesses\">\n");
            foreach (string guess in result.ProjectionGuesses)
                html.Append("<li>").Append(Page.Html.Escape(guess)).Append("</li>\n");
            html.Append("</ul>\n");
        }
        return html.ToString();
    }

    /// <summary>The main figures alone, for the top of the page; empty without a projection.</summary>
    public static string Brief(RunResult result)
    {
        if (ProjectionBrief.Rows(result) is not [var names, ..] rows)
            return "";
        StringBuilder html = new("<div class=\"scroll compared\">\n<table>\n");
        html.Append(Page.Html.Caption("Projection and measurement", "The error is the projection's, relative to the measurement"))
            .Append("<thead><tr><td></td>");
        foreach (string name in names.Skip(1))
            html.Append("<th scope=\"col\" class=\"num\">").Append(Page.Html.Escape(name)).Append("</th>");
        html.Append("</tr></thead>\n<tbody>\n");
        foreach (string[] row in rows.Skip(1))
        {
            html.Append("<tr><th scope=\"row\">").Append(row[0]).Append("</th>");
            foreach (string cell in row.Skip(1))
                html.Append("<td class=\"num\">").Append(Page.Html.Prose(cell)).Append("</td>");
            html.Append("</tr>\n");
        }
        return html.Append("</tbody>\n</table>\n</div>\n").ToString();
    }

    /// <summary>The error in percent with its sign.</summary>
    internal static string ErrorText(ProjectedFigure figure) =>
        figure.ErrorPercent is { } error ? string.Create(CultureInfo.InvariantCulture, $"{error:+0.0;\u22120.0;0.0} %") : "unknown";

    /// <summary>Summarises the errors in a title.</summary>
    internal static string Finding(IReadOnlyList<ProjectedFigure> projection)
    {
        ProjectedFigure[] known = [.. projection.Where(p => p.ErrorPercent is not null)];
        if (known.Length == 0)
            return "No projected figure was measured";
        ProjectedFigure worst = known.MaxBy(p => Math.Abs(p.ErrorPercent!.Value))!;
        ProjectedFigure? throughput = known.FirstOrDefault(p => p.Metric == "throughput.committedTps");
        string first = throughput is null ? "" : $"Throughput was projected {Off(throughput)}; ";
        return $"{first}{(first.Length == 0 ? "The" : "the")} largest error is that of {worst.Metric}, {Off(worst)}";
    }

    private static string Off(ProjectedFigure figure)
    {
        double error = Math.Abs(figure.ErrorPercent!.Value);
        return error < 0.05 ? "as measured"
            : string.Create(CultureInfo.InvariantCulture, $"{error:0.#} % too {(figure.ErrorPercent > 0 ? "high" : "low")}");
    }

    /// <summary>A figure with its unit.</summary>
    internal static string ValueText(string metric, double? value) => MetricText.Format(metric, value);

    private static string Place(Bottleneck bottleneck) =>
        string.Create(CultureInfo.InvariantCulture, $"{bottleneck.Resource} of {bottleneck.Where}, {100 * bottleneck.Utilisation:0} %");

    private static string Cell(string name, ProjectedFigure figure, double? value) =>
        $"<td class=\"num\" data-name=\"{name}\">{Page.Html.Escape(ValueText(figure.Metric, value))}</td>";
}
