using System.Text;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Planning;

/// <summary>Renders plan.html: the answer, price against throughput, and each design. One file without scripts or network
/// requests.</summary>
public static class PlanPage
{
    /// <summary>What such a page has near its start.</summary>
    public const string Mark = "<title>Designs for ";

    /// <summary>The page as text.</summary>
    /// <param name="answer">What the search found.</param>
    /// <param name="target">Target as the user wrote it.</param>
    public static string Render(PlanAnswer answer, string target)
    {
        StringBuilder html = new();
        PageFrame.Open(html, $"Designs for {answer.Scenario.Name}", ["page.css", "capacity.css"]);
        html.Append($"<header><span><b>Aurigraph.Sim</b> plan</span><span>{Html.Escape(answer.Scenario.Name)}</span>")
            .Append($"<span>{Html.Escape(target + DesignWords.Demands(answer.Rules))}</span></header>\n")
            .Append($"<main>\n<h1 class=\"verdict\">{Html.Prose(DesignWords.Headline(answer))}</h1>\n");
        foreach (string remark in PlanText.Remarks(answer))
            html.Append($"<p class=\"beneath\">{Html.Prose(char.ToUpperInvariant(remark[0]) + remark[1..])}.</p>\n");
        html.Append(StandIn.Paragraph(StandIn.Of(answer.Scenario)));
        html.Append("<section>\n").Append(PriceDrawing.Of(answer).Figure()).Append("</section>\n<section class=\"designs\">\n");
        foreach (Plan design in answer.Designs)
            Design(html, DesignWords.Name(design), design);
        if (answer.Nearest is { } nearest)
            Design(html, $"nearest, for {DesignWords.Rate(nearest.Target.Tps)}", nearest);
        html.Append("</section>\n</main>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    private static void Design(StringBuilder html, string name, Plan design)
    {
        html.Append($"<article>\n{Html.Heading(char.ToUpperInvariant(name[0]) + name[1..], DesignWords.Price(design.PricePlanned))}")
            .Append("<dl class=\"facts\">\n");
        foreach ((string fact, string text) in PlanText.Facts(design))
            html.Append($"<dt>{Html.Escape(fact)}</dt><dd>{Html.Prose(text)}</dd>\n");
        html.Append("</dl>\n");
        if (design.Changes.Count > 0)
            html.Append($"<pre>{string.Join('\n', design.Changes.Select(c => Html.Escape(c.ToString())))}</pre>\n");
        html.Append("</article>\n");
    }
}
