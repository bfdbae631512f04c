using System.Text;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Writers;
using Aurigraph.Units;

namespace Aurigraph.Reports.TimeCharts;

/// <summary>Renders a chart over time for the page. The script draws the panels; without it, readers have the table and the list of
/// marks.</summary>
internal static class TimeChartHtml
{
    private const int RowsMax = 12;
    private const int MarksMax = 8;

    private static readonly (string Key, string Sign, string Name)[] Buttons =
        [("-", "−", "Zoom out"), ("+", "+", "Zoom in"), ("0", "All", "Whole run")];

    /// <summary>Returns the figure.</summary>
    /// <param name="id">ID of the element, and of its data.</param>
    /// <param name="chart">What to draw.</param>
    /// <param name="heading">The finding, and what is drawn.</param>
    public static Widget Of(string id, TimeChart chart, Heading heading)
    {
        string Framed(string content) => $"<figure class=\"over-time\" id=\"{id}\">\n{HtmlWriter.Of(heading)}{content}</figure>\n";
        if (chart.Panels.Count == 0)
            return new Widget(() => Framed(""), heading);
        ReportTable values = Table(id, chart);
        return new Widget(() => Framed($"{Tools()}<div class=\"panels\"></div>\n<details open><summary>As a table: the highest values "
            + $"of each interval</summary>\n{HtmlWriter.Of(values)}</details>\n"), heading, values);
    }

    /// <summary>Lists faults and elections with the numbers that they have in the panels.</summary>
    public static string Marks(TimeChart chart)
    {
        TimeMark[] marks = [.. chart.Marks.Where(m => m.Kind != MarkKind.Unmeasured)];
        if (marks.Length == 0)
            return "";
        StringBuilder html = new("<ol class=\"marks\">\n");
        foreach (TimeMark mark in marks.Take(MarksMax))
        {
            html.Append(mark.Kind == MarkKind.Fault ? "<li class=\"fail\">" : "<li>")
                .Append(Html.Prose($"{NumberFormat.Seconds(mark.Start)}: {mark.Text}")).Append("</li>\n");
        }
        html.Append("</ol>\n");
        if (marks.Length > MarksMax)
        {
            html.Append("<p class=\"note\">").Append(NumberFormat.Plural(marks.Length - MarksMax, "more mark"))
                .Append(" in the charts.</p>\n");
        }
        return html.ToString();
    }

    /// <summary>Writes the values as number and unit.</summary>
    public static string Value(TimeUnit unit, double? value) => value is not { } number ? NumberFormat.Nothing : unit switch
    {
        TimeUnit.Milliseconds => NumberFormat.Milliseconds(number),
        TimeUnit.Share => NumberFormat.Percent(number),
        TimeUnit.Bytes => NumberFormat.Megabytes(number),
        _ => NumberFormat.Short(number),
    };

    /// <summary>Writes what the script needs to read out and to zoom; hidden without it.</summary>
    private static string Tools()
    {
        StringBuilder html = new();
        const string idle = "Point to read a value; drag to zoom";
        html.Append("<div class=\"tools\" hidden>\n<output data-idle=\"").Append(idle).Append("\">").Append(idle).Append("</output>\n");
        foreach ((string key, string sign, string name) in Buttons)
        {
            html.Append("<button type=\"button\" value=\"").Append(key).Append("\" title=\"").Append(name).Append(" (").Append(key)
                .Append(")\" aria-label=\"").Append(name).Append("\">").Append(sign).Append("</button>\n");
        }
        return html.Append("</div>\n").ToString();
    }

    // One column per panel with its first series, in at most twelve intervals; the highest value of each interval.
    private static ReportTable Table(string id, TimeChart chart)
    {
        IReadOnlyList<double> times = chart.Panels[0].Times;
        int group = Math.Max(1, (times.Count + RowsMax - 1) / RowsMax);
        string[] Row(int first) => [NumberFormat.Seconds(first == 0 ? 0 : (times[first - 1] + times[first]) / 2),
            .. chart.Panels.Select(p => Value(p.Unit, p.Series[0].Values.Skip(first).Take(group).Max()))];
        return new ReportTable($"{id}-table", "", "",
            [new("From", ColumnKind.Head),
                .. chart.Panels.Select(p => new TableColumn($"{p.Title} ({p.Series[0].Name})", ColumnKind.Number))],
            [.. Enumerable.Range(0, times.Count).Where(i => i % group == 0).Select(Row)])
        {
            Note = string.Join(' ', chart.Panels.Select(p => p.Note).Where(n => n.Length > 0)),
        };
    }
}
