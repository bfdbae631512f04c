using System.Text;
using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>Renders the top of a capacity report: what to take and why, three charts, and four answers. It prints on one page.</summary>
internal static class DecisionSection
{
    private const string Legend = "Dot: with the inputs as stated. Bar: 90 % interval from the model’s error. Thin line: also over all "
        + "uncertain inputs. Diamond: claimed, at the claimed load. Logarithmic scales.";

    public static string Render(StudyView view, Recommendation recommendation)
    {
        var html = new StringBuilder($"<div class=\"decision\">\n<h1 class=\"verdict\">{Html.Prose(recommendation.Take)} ");
        html.Append($"<span class=\"reason\">{Html.Prose(recommendation.Why)}</span></h1>\n<div class=\"three\">\n")
            .AppendJoin("", DecisionChart.Of(view).Select(c => c.Figure()))
            .Append($"</div>\n<p class=\"note\">{Html.Prose(Legend)}</p>\n<div class=\"answers\">\n");
        foreach ((string question, string answer) in recommendation.Answers)
            html.Append($"<div><h2>{question}</h2><p>{Html.Prose(answer)}</p></div>\n");
        return html.Append("</div>\n</div>\n").ToString();
    }
}
