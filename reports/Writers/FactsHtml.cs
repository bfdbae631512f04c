using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Writers;

/// <summary>Renders facts and key figures as HTML.</summary>
internal static class FactsHtml
{
    public static string Render(Facts facts)
    {
        string Each(Func<Fact, string> render) => string.Concat(facts.Items.Select(fact => render(fact) + "\n"));
        return facts.Layout switch
        {
            FactLayout.Grid => $"<dl class=\"trust\">\n{Each(GridCell)}</dl>\n",
            FactLayout.Bullets => $"<ul class=\"limits\">\n{Each(f => $"<li><b>{Name(f)}:</b> {Text(f)}</li>")}</ul>\n",
            FactLayout.Codes => $"<ul class=\"lines\">\n{Each(f => $"<li><code>{Name(f)}</code>{Text(f)}</li>")}</ul>\n",
            _ => $"<dl class=\"facts\">\n{Each(Pair)}</dl>\n",
        };
    }

    public static string Render(Tiles tiles) =>
        $"<dl class=\"{(tiles.IsFirst ? "key first" : "key")}\">\n{string.Concat(tiles.Items.Select(Cell))}</dl>\n";

    private static string Cell(Tile tile) =>
        $"<div><dt>{Html.Escape(tile.Name)}</dt><dd><b>{Html.Escape(tile.Value)}</b> {Html.Prose(tile.Unit)}</dd>"
        + $"{string.Concat(tile.Limits.Select(Limit))}<dd class=\"muted\">{Html.Prose(tile.Beneath)}</dd></div>\n";

    private static string Limit(TileLimit limit) => $"<dd class=\"{(limit.IsMuted ? "muted" : VerdictIcon.Css(limit.Verdict))}\">"
        + $"{VerdictIcon.Of(limit.Verdict)} {Html.Escape($"{limit.Verdict}: {limit.Text}")}</dd>";

    private static string Pair(Fact fact) => $"<dt>{Name(fact)}</dt><dd>{Text(fact)}</dd>";

    private static string Name(Fact fact) => Html.Escape(fact.Name);

    private static string Text(Fact fact)
    {
        string text = fact.IsCode ? $"<code>{Html.Escape(fact.Text)}</code>" : Html.Prose(fact.Text);
        return Status(fact) + text + string.Concat(fact.Details.Select(detail => $"<br>{Html.Prose(detail)}"));
    }

    private static string Status(Fact fact) => fact.Status is not { } status ? ""
        : $"<span class=\"{(status.IsGood ? "pass" : "fail")}\">{Html.Escape(status.Words)}</span>";

    private static string GridCell(Fact fact)
    {
        string text = fact.IsCode ? $"<code>{Command(fact.Text)}</code>" : Text(fact);
        return $"{(fact.IsWide ? "<div class=\"two\">" : "<div>")}<dt>{Name(fact)}</dt><dd>{text}</dd></div>";
    }

    // Keeps options in one piece, so that the short lines of a grid do not break after their hyphens.
    private static string Command(string text) => string.Join(' ', text.Split(' ').Select(word =>
        word.StartsWith("--", StringComparison.Ordinal) ? $"<span class=\"whole\">{Html.Escape(word)}</span>" : Html.Escape(word)));
}
