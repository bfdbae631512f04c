using System.Diagnostics;
using System.Text;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Writers;

/// <summary>Writes a report as Markdown, with the findings and tables of its page.</summary>
public static class MarkdownWriter
{
    /// <summary>The report as text. Equal reports give equal text.</summary>
    public static string Text(Report report)
    {
        ArgumentNullException.ThrowIfNull(report);
        string verdict = Escape(report.Verdict), lead = Of(report.Lead);
        string caveats = Of(report.Caveats.All.Select(caveat => caveat.AsProse()));
        string top = $"# {verdict}\n\n{lead}{caveats}";
        string next = report.Next is { } step ? Of(new Heading("Next", step.Purpose), new Listing([step.Command])) : "";
        return top + Of(report.Opening) + Of(report.Body) + next;
    }

    /// <summary>Escapes text so that no part of it becomes a link, a tag or emphasis.</summary>
    internal static string Escape(string text)
    {
        StringBuilder escaped = new(text.Length + 8);
        foreach (char c in PrintableText.Of(text))
        {
            _ = c switch
            {
                '\\' or '|' or '`' or '*' or '_' or '[' or ']' or '#' or '!' => escaped.Append('\\').Append(c),
                '<' => escaped.Append("&lt;"),
                '>' => escaped.Append("&gt;"),
                '&' => escaped.Append("&amp;"),
                _ => escaped.Append(c),
            };
        }
        return escaped.ToString();
    }

    private static string Of(params IEnumerable<Block> blocks) => string.Concat(blocks.Select(Markup));

    private static string Markup(Block block) => block switch
    {
        Section section => Of(section.Blocks),
        Box box => Of(box.Blocks),
        Fold fold => Of([new Heading(fold.Title), .. fold.Blocks]),
        Heading heading => $"{(heading.IsMinor ? "###" : "##")} {Escape(heading.Finding)}\n\n{Paragraph(Escape(heading.Detail))}",
        Prose prose => Paragraph(Sentences(prose)),
        Bullets list => List(list.Items.Select(item => Item(list.Parts(item)))),
        Listing listing => Fenced(listing),
        Facts facts => List(facts.Items.Select(Named)),
        Tiles tiles => Markup(tiles.AsFacts()),
        ReportTable table => Table(table),
        Figure figure => Chart(figure),
        Widget widget => Of(widget.Otherwise),
        _ => throw new UnreachableException($"Markdown cannot show a {block.GetType().Name}."),
    };

    private static string Paragraph(string markup) => markup.Length == 0 ? "" : markup + "\n\n";

    private static string List(IEnumerable<string> items) => Paragraph(string.Join('\n', items.Select(item => "- " + item)));

    private static string Sentences(Prose prose)
    {
        string text = prose.Target is { } target ? $"[{Escape(prose.Text)}]({target})" : Escape(prose.Text);
        text += prose.Link is var (words, file) ? $" [{Escape(words)}]({Uri.EscapeDataString(file)})" : "";
        string named = prose.Name.Length > 0 ? $"**{Escape(prose.Name)}** {text}" : text;
        return prose.Style switch
        {
            ProseStyle.Strong => $"**{named}**",
            ProseStyle.Warning => $"> {named}",
            _ => named,
        };
    }

    private static string Item(IReadOnlyList<string> parts) =>
        string.Concat(parts.Select((part, i) => i % 2 == 0 ? Escape(part) : Code(part)));

    private static string Named(Fact fact)
    {
        string name = fact.Name.Length > 0 ? $"**{Escape(fact.Name)}:** " : "";
        string text = fact.IsCode ? Code(fact.Text) : Escape(fact.Status?.Words + fact.Text);
        return name + text + string.Concat(fact.Details.Select(detail => $"\n  - {Escape(detail)}"));
    }

    // Only a run of at least as many backticks as opened a block closes it.
    private static string Fenced(Listing listing)
    {
        string lines = string.Join('\n', listing.Lines.Select(PrintableText.Of)), fence = "```";
        while (lines.Contains(fence, StringComparison.Ordinal))
            fence += "`";
        return Paragraph($"{fence}\n{lines}\n{fence}");
    }

    private static string Chart(Figure figure)
    {
        string values = figure.Values is { } table ? Markup(table) : "";
        if (figure.Picture is { } file)
            return Paragraph($"![{Escape(figure.Heading.Finding)}]({file})") + values + Of(figure.Notes);
        return (values.Length > 0 ? values : Paragraph(Escape(figure.Heading.Finding))) + Of(figure.Notes);
    }

    private static string Table(ReportTable table)
    {
        static string Row(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";
        IEnumerable<string> rows =
        [
            Row(table.Columns.Select(column => Escape(column.Name))),
            Row(table.Columns.Select(column => column.IsFigure ? "---:" : "---")),
            .. table.Rows.Select(row => Row(table.Columns.Zip(row, Cell))),
        ];
        string heading = table.Finding.Length > 0 ? Markup(new Heading(table.Finding, table.Drawn)) : "";
        return heading + Paragraph(string.Join('\n', rows)) + Paragraph(Escape(table.Note));
    }

    private static string Cell(TableColumn column, string text) => column.Kind switch
    {
        ColumnKind.Strong => $"**{Escape(text)}**",
        ColumnKind.Code => Code(text),
        _ => Escape(text),
    };

    // A code span ends at the first run of equally many backticks, and a bar ends a table cell even inside a code span.
    private static string Code(string text)
    {
        string plain = PrintableText.Of(text).Replace('`', '\'').Replace("|", "\\|", StringComparison.Ordinal).Trim();
        return plain.Length == 0 ? "" : $"`{plain}`";
    }
}
