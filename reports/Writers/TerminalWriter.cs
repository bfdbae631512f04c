using System.Diagnostics;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Writers;

/// <summary>Writes a report as plain lines. Nothing is coloured or wrapped, so that other programs can read them.</summary>
public static class TerminalWriter
{
    private const string Indent = "  ";

    /// <summary>Returns the lines, without line feeds and control characters: the verdict, a line for each caveat, the summary, and the
    /// next command.</summary>
    public static IReadOnlyList<string> Lines(Report report)
    {
        ArgumentNullException.ThrowIfNull(report);
        List<Block> blocks = [];
        if (report.Question is { } question)
            blocks.Add(new Prose(question));
        blocks.Add(new Prose(report.Verdict));
        blocks.Add(Facts.OfSummary(report.Caveats.All.Select(caveat => new Fact(caveat.Name, caveat.Text))));
        blocks.AddRange(report.Summary ?? report.Lead.Concat(report.Body));
        if (report.Next is { } next)
            blocks.Add(Facts.OfSummary(new Fact("next", next.Command)));
        return [.. Of(blocks).Select(PrintableText.Of)];
    }

    private static IEnumerable<string> Of(IEnumerable<Block> blocks) => blocks.SelectMany(LinesOf);

    private static IEnumerable<string> LinesOf(Block block) => block switch
    {
        Section section => Of(section.Blocks).Prepend(""),
        Box box => Of(box.Blocks),
        Fold fold => Of([new Heading(fold.Title), .. fold.Blocks]),
        Heading heading => [heading.Detail.Length > 0 ? $"{heading.Finding}: {heading.Detail}" : heading.Finding],
        Prose prose => [Sentences(prose)],
        Bullets list => list.Items.Select(item => Indent + item),
        Listing listing => listing.Lines,
        Facts facts => Named(facts),
        Tiles tiles => Named(tiles.AsFacts()),
        ReportTable table => Table(table),
        Figure figure => Of([figure.Values ?? figure.Heading, .. figure.Notes]),
        Widget widget => Of(widget.Otherwise),
        _ => throw new UnreachableException($"A terminal cannot show a {block.GetType().Name}."),
    };

    private static string Sentences(Prose prose)
    {
        string named = prose.Name.Length > 0 ? $"{prose.Name} {prose.Text}" : prose.Text;
        return prose.Style == ProseStyle.Note ? Indent + named : named;
    }

    private static IEnumerable<string> Named(Facts facts)
    {
        Fact[] items = [.. facts.Items];
        int width = facts.NameWidth ?? items.Select(fact => fact.Name.Length + 2).DefaultIfEmpty().Max();
        foreach (Fact fact in items)
        {
            yield return Indent + $"{fact.Name} ".PadRight(width) + fact.Status?.Words + fact.Text;
            foreach (string detail in fact.Details)
                yield return Indent + Indent + detail;
        }
    }

    private static List<string> Table(ReportTable table)
    {
        string alignment = string.Concat(table.Columns.Select(column => column.IsFigure ? 'r' : 'l'));
        string[] names = [.. table.Columns.Select(column => column.Name)];
        IEnumerable<IReadOnlyList<string>> rows = names.Any(name => name.Length > 0) ? table.Rows.Prepend(names) : table.Rows;
        List<string> lines = table.Finding.Length > 0 ? [table.Finding] : [];
        lines.AddRange(TextTable.Lines(alignment, rows, Indent.Length));
        if (table.Note.Length > 0)
            lines.Add(Indent + table.Note);
        return lines;
    }
}
