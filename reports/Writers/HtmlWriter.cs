using System.Diagnostics;
using System.Text;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Writers;

/// <summary>Writes a report as a page: a single file without network requests, which a policy in its head forbids.</summary>
public static class HtmlWriter
{
    /// <summary>The page as text. Equal reports give equal text.</summary>
    public static string Page(Report report)
    {
        ArgumentNullException.ThrowIfNull(report);
        PageAssets assets = report.Assets;
        StringBuilder html = new();
        PageFrame.Open(html, report.Title, ["page.css", .. assets.Styles], assets.Script);
        html.Append(Header(report)).Append("<main>\n").Append(Of(report.Opening)).Append(Top(report)).Append(Of(report.Body));
        if (report.Next is { } next)
        {
            html.Append("<section>\n").Append(Of(new Heading("Next", next.Purpose)))
                .Append("<pre class=\"command\">").Append(Html.Escape(next.Command)).Append("</pre>\n</section>\n");
        }
        html.Append("</main>\n");
        if (assets.Data is { } data)
            html.Append("<script type=\"application/json\" id=\"").Append(data.Id).Append("\">").Append(data.Json()).Append("</script>\n");
        if (assets.Script is { } script)
            html.Append("<script>").Append(script).Append("</script>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    /// <summary>The markup of blocks.</summary>
    internal static string Of(params IEnumerable<Block> blocks) => string.Concat(blocks.Select(Markup));

    private static string Header(Report report)
    {
        string date = report.Date is { } day
            ? FormattableString.Invariant($"<time datetime=\"{day:yyyy-MM-dd}\">{day:d MMM yyyy}</time>") : "";
        return $"<header><span><b>Aurigraph.Sim</b> {Html.Escape(report.Kind)}</span>"
            + $"{string.Concat(report.Subjects.Select(Entry))}{date}</header>\n";
    }

    private static string Entry(Subject subject)
    {
        string text = Html.Escape(subject.Text) + (subject.Code.Length > 0 ? $" <code>{Html.Escape(subject.Code)}</code>" : "");
        return subject.Target is { } target ? Link(target, text) : $"<span{Class(subject.IsAlarming ? "fail" : "")}>{text}</span>";
    }

    /// <summary>The headline, the caveats, and what completes them.</summary>
    private static string Top(Report report)
    {
        string verdict = Html.Headline(report.Verdict), lead = Of(report.Lead);
        string caveats = Of(report.Caveats.All.Select(caveat => caveat.AsProse()));
        return $"<h1{Class(report.IsAlarming ? "verdict fail" : "verdict")}>{verdict}</h1>\n{lead}{caveats}";
    }

    private static string Markup(Block block) => block switch
    {
        Section section => $"<section{Class(section.Css)}>\n{Of(section.Blocks)}</section>\n",
        Box box => $"<div{Class(box.Css)}>\n{Of(box.Blocks)}</div>\n",
        Fold fold => $"<details>\n<summary>{Html.Escape(fold.Title)}</summary>\n{Of(fold.Blocks)}</details>\n",
        Heading heading => Title(heading),
        Prose prose => Paragraph(prose),
        Bullets list => $"<ul{Class(list.Css)}>\n{string.Concat(list.Items.Select(item => Item(list.Parts(item))))}</ul>\n",
        Listing listing => $"<pre>{string.Join('\n', listing.Lines.Select(Html.Escape))}</pre>\n",
        Facts facts => FactsHtml.Render(facts),
        Tiles tiles => FactsHtml.Render(tiles),
        ReportTable table => TableHtml.Render(table),
        Figure figure => $"<figure>\n{Title(figure.Heading)}{figure.Svg()}{Of(figure.Notes)}</figure>\n",
        Widget widget => widget.Html(),
        _ => throw new UnreachableException($"A page cannot show a {block.GetType().Name}."),
    };

    private static string Title(Heading heading)
    {
        string tag = heading.IsMinor ? "h3" : "h2";
        string detail = heading.Detail.Length > 0 ? $" <small>{Html.Prose(heading.Detail)}</small>" : "";
        return $"<{tag}>{Html.Prose(heading.Finding)}{detail}</{tag}>\n";
    }

    private static string Paragraph(Prose prose)
    {
        string css = prose.Css ?? prose.Style switch
        {
            ProseStyle.Beneath => "beneath",
            ProseStyle.Strong => "measure",
            ProseStyle.Note => "note",
            ProseStyle.Warning => "scale",
            _ => "",
        };
        string name = prose.Name.Length > 0 ? $"<b>{Html.Prose(prose.Name)}</b> " : "";
        string text = Html.Prose(prose.Text);
        string more = prose.Link is var (words, file) ? $" {Link(Uri.EscapeDataString(file), Html.Escape(words))}" : "";
        return $"<p{Class(css)}>{name}{(prose.Target is { } target ? Link(target, text) : text)}{more}</p>\n";
    }

    private static string Item(IReadOnlyList<string> parts) =>
        $"<li>{string.Concat(parts.Select((part, i) => i % 2 == 0 ? Html.Prose(part) : $"<code>{Html.Escape(part)}</code>"))}</li>\n";

    private static string Link(string target, string escaped) => $"<a href=\"{Html.Escape(target)}\">{escaped}</a>";

    private static string Class(string css) => css.Length == 0 ? "" : $" class=\"{Html.Escape(css)}\"";
}
