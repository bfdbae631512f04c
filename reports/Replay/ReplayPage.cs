using System.Globalization;
using System.Text;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Replay;

/// <summary>The page that shows part of a run: one lane for each node, with its role and term, and messages as arrows between the
/// lanes. A list holds the same events as text.</summary>
public static class ReplayPage
{
    private static readonly (EventKind Kind, string Name)[] Kinds =
    [
        (EventKind.Faults, "faults"),
        (EventKind.Elections, "elections"),
        (EventKind.Members, "members and snapshots"),
        (EventKind.Messages, "messages"),
        (EventKind.Entries, "log entries"),
        (EventKind.Batches, "transactions and batches"),
    ];

    private static readonly string Script = PageFrame.Resource("replay-chart.js") + PageFrame.Resource("replay.js");

    /// <summary>The report of a window.</summary>
    /// <param name="window">The part of the run.</param>
    /// <param name="caveats">Those of the scenario.</param>
    public static Report Of(ReplayWindow window, Caveats caveats)
    {
        ArgumentNullException.ThrowIfNull(window);
        return new Report("replay", Verdict(window), caveats)
        {
            Title = $"Replay of {window.Scenario}, seed {window.Seed}",
            Subjects = [new(window.Scenario), new($"seed {window.Seed}")],
            IsAlarming = window.Violations.Count > 0,
            Lead = [Prose.Beneath(Extent(window))],
            Body = [new Widget(() => Viewer(window))],
            Assets = new PageAssets("replay.css") { Script = Script, Data = ("window", () => ReplayData.Json(window)) },
        };
    }

    private static string Viewer(ReplayWindow window)
    {
        StringBuilder html = new();
        Controls(html, window);
        return html.Append("""
            <figure class="replay" id="chart">
            <div id="lanes"><small>last / committed entry</small></div>
            <canvas id="plot" tabindex="0" role="img"
             aria-label="Events and messages of the nodes over time. The list below has the same events as text."></canvas>
            </figure>
            <section class="dock" aria-label="Events">
            <output id="selected" aria-live="polite"></output>
            <div id="list" role="listbox" tabindex="0" aria-label="Events, oldest first"><div id="rows"></div></div>
            </section>
            <noscript>This page needs scripts. The command prints the same events as text without --html.</noscript>

            """).ToString();
    }

    private static string Verdict(ReplayWindow window) => window.Violations is [var first, ..]
        ? char.ToUpperInvariant(first[0]) + first[1..] : "No safety property was broken up to the end of this window.";

    private static string Extent(ReplayWindow window)
    {
        string extent = $"{NumberFormat.Plural(window.Events.Count, "event")} from {Seconds(window.From)} s to {Seconds(window.To)} s";
        return window.Omitted == 0 ? $"{extent}." : $"{extent}. {NumberFormat.Plural(window.Omitted, "earlier event")} " +
            "found no room on this page; choose a shorter window with --from and --to, or fewer nodes with --nodes.";
    }

    private static string Seconds(VirtualTime time) => time.Seconds.ToString("0.######", CultureInfo.InvariantCulture);

    /// <summary>Writes the buttons and the checkboxes for kinds and nodes.</summary>
    private static void Controls(StringBuilder html, ReplayWindow window)
    {
        html.Append("<div class=\"tools\" role=\"toolbar\" aria-label=\"Navigation\">\n");
        Button(html, "previous", "◀", "Previous event", "←");
        Button(html, "next", "▶", "Next event", "→");
        Button(html, "out", "−", "Zoom out", "-");
        Button(html, "in", "+", "Zoom in", "+");
        Button(html, "all", "All", "Show the whole window", "0");
        if (window.Violations.Count > 0)
            Button(html, "violation", "Violation", "Go to the violation", "v");
        html.Append("</div>\n<fieldset class=\"choices\" id=\"kinds\"><legend>Show</legend>\n");
        bool hasMessages = window.Events.Any(e => e.Kind == EventKind.Messages);
        foreach ((EventKind kind, string name) in Kinds.Where(k => window.Events.Any(e => e.Kind == k.Kind)))
        {
            // Beside messages, the load would hide the protocol.
            Choice(html, (int)kind, name, isChecked: kind != EventKind.Batches || !hasMessages);
        }
        html.Append("</fieldset>\n<details><summary>Nodes</summary><fieldset class=\"choices\" id=\"nodes\">\n");
        for (int i = 0; i < window.Nodes.Count; i++)
            Choice(html, i, window.Nodes[i].Node.ToString(), isChecked: true);
        html.Append("</fieldset></details>\n");
    }

    private static void Button(StringBuilder html, string id, string sign, string name, string key) =>
        html.Append("<button type=\"button\" id=\"").Append(id).Append("\" title=\"").Append(name).Append(" (").Append(key)
            .Append(")\" aria-label=\"").Append(name).Append("\">").Append(sign).Append("</button>\n");

    private static void Choice(StringBuilder html, int value, string name, bool isChecked) =>
        html.Append("<label><input type=\"checkbox\"").Append(isChecked ? " checked" : "")
            .Append(CultureInfo.InvariantCulture, $" value=\"{value}\"> {name}</label>\n");
}
