using System.Text;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Page;

/// <summary>Renders a table as HTML.</summary>
internal static class TableHtml
{
    public static string Render(ReportTable table)
    {
        StringBuilder html = new($"<div class=\"scroll\">\n<table class=\"{table.Css}\" id=\"{Html.Escape(table.Id)}\">\n");
        html.Append(table.Finding.Length == 0 ? "" : Html.Caption(table.Finding, table.Drawn)).Append("<thead><tr>");
        for (int i = 0; i < table.Columns.Count; i++)
        {
            string css = IsFigure(table.Columns[i]) ? " class=\"num\"" : i > 0 && IsFigure(table.Columns[i - 1]) ? " class=\"apart\"" : "";
            html.Append("<th scope=\"col\"").Append(css).Append('>').Append(Html.Escape(table.Columns[i].Name)).Append("</th>");
        }
        html.Append("</tr></thead>\n<tbody>\n");
        foreach ((int index, IReadOnlyList<string> row) in table.Rows.Index())
        {
            html.Append("<tr>");
            for (int i = 0; i < table.Columns.Count; i++)
                Cell(html, table.Columns[i], index, row[i], after: i > 0 && IsFigure(table.Columns[i - 1]));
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

    private static bool IsFigure(TableColumn column) => column.Kind is ColumnKind.Number or ColumnKind.Strong;

    private static void Cell(StringBuilder html, TableColumn column, int row, string text, bool after)
    {
        string escaped = Html.Escape(text), name = Html.Escape(column.Name);
        _ = column.Kind switch
        {
            // On narrow screens, only the name before the comma fits beside a bar.
            _ when column.Bars?[row] is (double share, bool isHigh) => html.Append(isHigh ? "<td class=\"bar high" : "<td class=\"bar")
                .Append("\" data-name=\"").Append(name.Split(',')[0]).Append("\" style=\"--v:")
                .Append(SvgCanvas.Number(double.IsFinite(share) ? Math.Clamp(share, 0, 1) * 100 : 0)).Append("\">").Append(escaped)
                .Append("</td>"),
            ColumnKind.Head => html.Append(after ? "<th scope=\"row\" class=\"apart\">" : "<th scope=\"row\">").Append(escaped)
                .Append("</th>"),
            ColumnKind.Number => html.Append("<td class=\"num muted\" data-name=\"").Append(name).Append("\">").Append(escaped)
                .Append("</td>"),
            ColumnKind.Strong => html.Append("<td class=\"num\" data-name=\"").Append(name).Append("\"><b>").Append(escaped)
                .Append("</b></td>"),
            ColumnKind.Verdict => html.Append("<td class=\"verdict-cell ").Append(after ? "apart " : "").Append(VerdictIcon.Css(text))
                .Append("\" data-name=\"").Append(name).Append("\"><span>").Append(VerdictIcon.Of(text)).Append(escaped)
                .Append("</span></td>"),
            ColumnKind.Code => html.Append(after ? "<td class=\"apart\" data-name=\"" : "<td data-name=\"").Append(name).Append("\"><code>")
                .Append(Breakable(escaped)).Append("</code></td>"),
            _ => html.Append(after ? "<td class=\"apart\" data-name=\"" : "<td data-name=\"").Append(name).Append("\">").Append(escaped)
                .Append("</td>"),
        };
    }
}
