using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>The contents of events.html: the events that explain why a run went wrong, oldest first. Readers can select nodes and hide
/// details.</summary>
internal static class EventPage
{
    /// <summary>File name of the page.</summary>
    public const string FileName = "events.html";

    /// <summary>File name of the same events as text.</summary>
    public const string TextFileName = "events.txt";

    private static readonly string Script = PageFrame.Resource("events.js");

    /// <summary>Returns one sentence that introduces the events: how many there are, and what they led to.</summary>
    public static string Introduction(RunResult result) =>
        result.Safety.Violations.Count > 0
            ? $"The last {NumberFormat.Plural(result.LastEvents.Count, "event")} before the first violation"
            : $"{NumberFormat.Plural(result.LastEvents.Count, "event")} around the start of the standstill in which the run ended";

    /// <summary>Returns the events as lines of a log.</summary>
    public static string Text(RunResult result) => string.Concat(result.LastEvents.Select(e => e.Line + "\n"));

    /// <summary>The report of the events.</summary>
    public static Report Of(RunResult result) => new("events", Introduction(result), Caveats.Of(result))
    {
        Title = $"Events of {result.Scenario}, seed {result.Seed}",
        Subjects =
        [
            new($"{result.Scenario}, {result.Mode}"), new($"seed {result.Seed}"), new("run report") { Target = "report.html" },
            new("last event") { Target = "#end" },
        ],
        Lead = result.Safety.Violations.Take(1).Select(first => new Prose(first) { Css = "beneath fail" }),
        Body =
        [
            new Widget(() => Choices(result.LastEvents) + Table(result.LastEvents), new Listing(result.LastEvents.Select(e => e.Line))),
        ],
        Assets = new PageAssets { Script = Script },
    };

    /// <summary>A checkbox for each node that has events, and one for the details.</summary>
    private static string Choices(IReadOnlyList<RunEvent> events)
    {
        IEnumerable<string> nodes = events.Select(e => e.Node).Distinct().Order()
            .Select(node => $"<label><input type=\"checkbox\" checked value=\"{node}\"> {node}</label>\n");
        return $"<fieldset class=\"choices\"><legend>Show</legend>\n{string.Concat(nodes)}"
            + "<label><input type=\"checkbox\" checked value=\"details\"> details: batches, entries, messages</label>\n</fieldset>\n";
    }

    private static string Table(IReadOnlyList<RunEvent> events)
    {
        IEnumerable<string> rows = events.Select(e => (e.IsDetail ? "<tr class=\"muted\">" : "<tr>")
            + $"<td class=\"num\">{e.Seconds}</td><td>{e.Node}</td><td>{Html.Escape(e.Text)}</td></tr>\n");
        return "<div class=\"scroll\"><table class=\"events\">\n"
            + "<thead><tr><th class=\"num\">Time, s</th><th>Node</th><th>Event</th></tr></thead>\n"
            + $"<tbody>\n{string.Concat(rows)}</tbody>\n</table></div>\n<p id=\"end\"></p>\n";
    }
}
