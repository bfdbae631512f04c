using System.Text;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Learning;

/// <summary>Renders what was learned from a running network as a page: a single file without scripts. Order: verdict, charts, errors,
/// what is open, costs, notes, next command.</summary>
public static class LearnedPage
{
    /// <summary>What each such page has near its start, so that no other file is replaced.</summary>
    public const string Mark = ": learned costs · Aurigraph.Sim</title>";

    /// <summary>The page as text. Equal input gives equal text.</summary>
    /// <param name="learned">What was learned.</param>
    /// <param name="files">Where it was written.</param>
    public static string Render(LearnedNetwork learned, LearnedFiles files)
    {
        ArgumentNullException.ThrowIfNull(learned);
        ArgumentNullException.ThrowIfNull(files);
        StringBuilder html = new();
        PageFrame.Open(html, $"{learned.Scenario}: learned costs", ["page.css", "learned.css"]);
        html.Append("<header><span><b>Aurigraph.Sim</b> costs of a running network</span><span>").Append(Html.Escape(learned.Scenario))
            .Append("</span><span>").Append(Html.Escape(files.Costs)).Append("</span></header>\n<main>\n<h1 class=\"verdict\">")
            .Append(Html.Prose(LearnedWords.Verdict(learned))).Append("</h1>\n<p class=\"beneath\">")
            .Append(Html.Prose(LearnedWords.Basis(learned))).Append("</p>\n").Append(StandIn.Paragraph(LearnedWords.StandInOf(learned)))
            .Append("<section class=\"columns\">\n").AppendJoin("", LearnedFigure.All.Select(figure => Chart(learned, figure)))
            .Append("</section>\n<section class=\"columns\">\n");
        if (learned.Errors.Count > 0)
            html.Append("<div>\n").Append(TableHtml.Render(LearnedWords.Errors(learned))).Append("</div>\n");
        html.Append(Sentences("What the data leaves open", learned.Open)).Append("</section>\n<section>\n")
            .Append(TableHtml.Render(LearnedWords.Costs(learned))).Append("</section>\n<section class=\"columns\">\n")
            .Append(Sentences("Notes on the data", files.Trace is null ? learned.Notes
                : [.. learned.Notes, $"The trace {files.Trace.Path} has {files.Trace.Summary}."]))
            .Append("<div>\n").Append(Html.Heading("Next", learned.IsWellDescribed
                ? "Find the highest load with these costs; --set changes nodes, load or disks"
                : "Check that the scenario describes this network; until then, expect errors at least as large as those above"))
            .Append("<pre class=\"command\">").Append(Html.Escape(files.NextCommand)).Append("</pre>\n</div>\n</section>\n</main>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    private static string Chart(LearnedNetwork learned, LearnedFigure figure)
    {
        var drawing = new PastDrawing(learned, figure);
        string finding = learned.Errors.FirstOrDefault(error => error.Figure == figure.Key) is { } found
            ? $"{figure.Title} is off by {NumberFormat.Percent(found.MeanAbsolute)}"
                + (found.IsLarge ? $", more than the limit of {NumberFormat.Percent(found.Limit)}" : "")
            : $"{figure.Title} was not {(drawing.IsMeasured ? "checked" : "measured")}";
        return $"<figure>\n{Html.Heading(finding, drawing.Description)}"
            + drawing.Draw(finding, narrow: false) + drawing.Draw(finding, narrow: true)
            + (figure.Key == "tps" ? $"<p class=\"note\">{LearnedWords.LoadIsInput}</p>\n" : "") + "</figure>\n";
    }

    private static string Sentences(string title, IReadOnlyList<string> sentences) => sentences.Count == 0 ? ""
        : $"<div>\n<h2>{title}</h2>\n<ul class=\"lines\">\n{string.Concat(sentences.Select(s => $"<li>{WithCode(s)}</li>\n"))}</ul>\n"
            + "</div>\n";

    /// <summary>Sentences put keys and queries between backticks. A sentence with an odd number of them stays as it is.</summary>
    private static string WithCode(string sentence) => sentence.Split('`') is { Length: var count } parts && count % 2 == 1
        ? string.Concat(parts.Select((part, i) => i % 2 == 0 ? Html.Prose(part) : $"<code>{Html.Escape(part)}</code>"))
        : Html.Prose(sentence);
}
