using System.Text;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Tables;

/// <summary>Renders report.md, which has the same findings and tables as the page.</summary>
internal static class CapacityMarkdown
{
    /// <summary>The report as text. Equal studies give equal text.</summary>
    public static string Render(StudyView view)
    {
        var verdict = CapacityVerdict.Of(view);
        StringBuilder text = new();
        if (Recommendation.Of(view) is { } taken)
        {
            text.Append("# ").Append(Escape($"{taken.Take} {taken.Why}")).Append("\n\n")
                .AppendJoin("", taken.Answers.Select(a => $"**{a.Question}:** {Escape(a.Answer)}\n\n")).Append('#');
        }
        text.Append("# ").Append(Escape(verdict.Sentence)).Append("\n\n");
        if (verdict.Measurement.Length > 0)
            text.Append("**").Append(Escape(verdict.Measurement)).Append("**\n\n");
        text.Append(Escape(verdict.Beneath)).Append("\n\n");
        if (view.Study.ServiceLevelReason.Length > 0)
            text.Append("Service level: ").Append(Escape(ServiceLevel.Explained(view.Study))).Append("\n\n");
        Picture(text, "load-finality", CapacityFindings.LoadFinality(view));
        if (view.Subject is { } subject)
        {
            Picture(text, "ladder", CapacityFindings.Ladder(subject));
            if (subject.Capacity.CheapestChange is { Length: > 0 } change)
                text.Append("**Cheapest change:** ").Append(Escape(change)).Append("\n\n");
        }
        Picture(text, "memory", CapacityFindings.Memory(view));
        foreach (ReportTable table in CapacityPage.Tables(view))
            Table(text, table);
        if (view.Options.Live is null)
            text.Append("## ").Append(LiveWords.Title).Append("\n\n").Append(Escape(LiveComparison.NoneKnown)).Append("\n\n");
        List("How far to trust this", TrustFacts.Of(view).Select(f => $"**{f.Name}:** {(f.IsCode ? Code(f.Text) : Escape(f.Text))}"));
        List("Method", MethodNotes.Of(view).Select(n => $"**{n.Name}:** {Escape(n.Text)}"));
        List("What this model leaves out", TrustFacts.Omissions(view).Select(Escape));
        return text.ToString();

        void List(string title, IEnumerable<string> lines)
        {
            text.Append("## ").Append(title).Append("\n\n");
            foreach (string line in lines)
                text.Append("- ").Append(line).Append('\n');
            text.Append('\n');
        }
    }

    private static void Picture(StringBuilder text, string name, string finding) =>
        text.Append("![").Append(Escape(finding)).Append("](charts/").Append(name).Append(".png)\n\n");

    /// <summary>Appends a table with its finding as heading.</summary>
    internal static void Table(StringBuilder text, ReportTable table)
    {
        text.Append("## ").Append(Escape(table.Finding)).Append("\n\n").Append(Escape(table.Drawn)).Append("\n\n");
        text.Append("| ").Append(string.Join(" | ", table.Columns.Select(c => Escape(c.Name)))).Append(" |\n| ");
        text.Append(string.Join(" | ", table.Columns.Select(c => c.Kind is ColumnKind.Number or ColumnKind.Strong ? "---:" : "---")))
            .Append(" |\n");
        foreach (IReadOnlyList<string> row in table.Rows)
            text.Append("| ").Append(string.Join(" | ", row.Select((cell, i) => Cell(table.Columns[i].Kind, cell)))).Append(" |\n");
        text.Append(table.Note.Length > 0 ? $"\n{Escape(table.Note)}\n\n" : "\n");
    }

    private static string Cell(ColumnKind kind, string cell) => kind switch
    {
        ColumnKind.Strong => $"**{Escape(cell)}**",
        ColumnKind.Code => Code(cell),
        _ => Escape(cell),
    };

    // A code span ends at the first run of equally many backticks, and a bar ends a table cell even inside a code span.
    private static string Code(string text)
    {
        string plain = PrintableText.Of(text).Replace('`', '\'').Replace("|", "\\|", StringComparison.Ordinal).Trim();
        return plain.Length == 0 ? "" : $"`{plain}`";
    }

    /// <summary>Escapes text so that no part of it becomes a link, a tag or emphasis in Markdown.</summary>
    internal static string Escape(string text)
    {
        StringBuilder escaped = new(text.Length + 8);
        foreach (char c in PrintableText.Of(text))
        {
            if (c is '\\' or '|' or '`' or '*' or '_' or '[' or ']' or '#' or '!')
                escaped.Append('\\').Append(c);
            else
                _ = c switch { '<' => escaped.Append("&lt;"), '>' => escaped.Append("&gt;"), '&' => escaped.Append("&amp;"), _ =>
                    escaped.Append(c) };
        }
        return escaped.ToString();
    }
}
