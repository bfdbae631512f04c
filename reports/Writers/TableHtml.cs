using System.Text;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Writers;

/// <summary>Renders a table as HTML.</summary>
internal static class TableHtml
{
    public static string Render(ReportTable table)
    {
        StringBuilder html = new($"<div class=\"scroll\">\n<table class=\"{table.Css}\" id=\"{Html.Escape(table.Id)}\">\n");
        if (table.Finding.Length > 0)
            html.Append($"<caption>{Html.Prose(table.Finding)} <small>{Html.Prose(table.Drawn)}</small></caption>\n");
        html.Append("<thead><tr>");
        bool FollowsFigure(int column) => column > 0 && table.Columns[column - 1].IsFigure;
        for (int i = 0; i < table.Columns.Count; i++)
            html.Append(Header(table.Columns[i], FollowsFigure(i)));
        html.Append("</tr></thead>\n<tbody>\n");
        foreach ((int index, IReadOnlyList<string> row) in table.Rows.Index())
        {
            html.Append("<tr>");
            for (int i = 0; i < table.Columns.Count; i++)
                html.Append(Cell(table.Columns[i], index, row[i], FollowsFigure(i)));
            html.Append("</tr>\n");
        }
        html.Append("</tbody>\n</table>\n</div>\n");
        if (table.Note.Length > 0)
            html.Append("<p class=\"note\">").Append(Html.Escape(table.Note)).Append("</p>\n");
        return html.ToString();
    }

    // Lets long keys break between their words. An escaped character contains neither a full stop nor a capital letter.
    private static string Breakable(string escaped)
    {
        StringBuilder html = new(escaped.Length + 32);
        for (int i = 0; i < escaped.Length; i++)
        {
            bool begins = i > 1 && ((char.IsAsciiLetterUpper(escaped[i]) && char.IsAsciiLetterLower(escaped[i - 1]))
                || (char.IsAsciiLetterLower(escaped[i]) && escaped[i - 1] == '.' && escaped[i - 2] != ' '));
            html.Append(begins ? "<wbr>" : "").Append(escaped[i]);
        }
        return html.ToString();
    }

    private static string Cell(TableColumn column, int row, string text, bool followsFigure)
    {
        string escaped = Html.Escape(text), name = Html.Escape(column.Name), apart = followsFigure ? " class=\"apart\"" : "";
        if (column.Bars?[row] is (double share, bool isHigh))
        {
            string length = SvgCanvas.Number(double.IsFinite(share) ? Math.Clamp(share, 0, 1) * 100 : 0);
            // On narrow screens, only the name before the comma fits beside a bar.
            string shortName = name.Split(',')[0];
            return $"<td class=\"{(isHigh ? "bar high" : "bar")}\" data-name=\"{shortName}\" style=\"--v:{length}\">{escaped}</td>";
        }
        return column.Kind switch
        {
            ColumnKind.Head => $"<th scope=\"row\"{apart}>{escaped}</th>",
            ColumnKind.Number => $"<td class=\"num muted\" data-name=\"{name}\">{escaped}</td>",
            ColumnKind.Strong => $"<td class=\"num\" data-name=\"{name}\"><b>{escaped}</b></td>",
            ColumnKind.Verdict => $"<td class=\"verdict-cell {(followsFigure ? "apart " : "")}{VerdictIcon.Css(text)}\" "
                + $"data-name=\"{name}\"><span>{VerdictIcon.Of(text)}{escaped}</span></td>",
            ColumnKind.Code => $"<td{apart} data-name=\"{name}\"><code>{Breakable(escaped)}</code></td>",
            _ => $"<td{apart} data-name=\"{name}\">{escaped}</td>",
        };
    }

    private static string Header(TableColumn column, bool followsFigure)
    {
        string apart = followsFigure ? " class=\"apart\"" : "";
        return $"<th scope=\"col\"{(column.IsFigure ? " class=\"num\"" : apart)}>{Html.Escape(column.Name)}</th>";
    }
}
