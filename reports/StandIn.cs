using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Page;

namespace Aurigraph.Reports;

/// <summary>The notice of every report whose costs are those of other software: this project's node stands in for it.</summary>
/// <param name="Software">Name of that software, as its cost table states it.</param>
/// <param name="IsLive">Whether the figures were measured, and so owe nothing to those costs.</param>
public sealed record StandIn(string Software, bool IsLive = false)
{
    /// <summary>The field of JSON documents that holds the notice. Documents about this project's node lack it.</summary>
    private const string Field = "standIn";

    /// <summary>The notice, in whole sentences.</summary>
    public string Text => IsLive
        ? $"This live run runs Aurigraph.Sim’s own node, not {Software}. Its figures say nothing about {Software}."
        : $"Aurigraph.Sim’s own node stands in for {Software}, with fitted costs. That leaves out that software’s own batching, storage, "
            + "reads and garbage collection, and its behaviour under faults and overload.";

    /// <summary>The notice for a report on these scenarios; null if all describe this project's node.</summary>
    public static StandIn? Of(params IEnumerable<ExperimentDefinition> scenarios) => Named(scenarios.Select(s => s.Costs.Software));

    /// <summary>The notice for a run; null if its costs describe this project's node.</summary>
    public static StandIn? Of(RunResult result) => result.Software is { } software ? new StandIn(software, result.Mode == "live") : null;

    /// <summary>The notice for some names of software; null if all are null.</summary>
    internal static StandIn? Named(params IEnumerable<string?> software) =>
        software.OfType<string>().Distinct(StringComparer.Ordinal).ToArray() is [_, ..] names
            ? new StandIn(string.Join(" and ", names)) : null;

    /// <summary>The notice that a result holds; null if it has none.</summary>
    internal static StandIn? In(JsonObject document) => ResultFile.Text((document[Field] as JsonObject)?["software"]) is { } software
        ? new StandIn(software, ResultFile.Text(document["mode"]) == "live") : null;

    /// <summary>Returns a document, to which it adds the notice if there is one.</summary>
    public static JsonObject AddTo(JsonObject document, StandIn? notice)
    {
        if (notice is not null)
            document[Field] = new JsonObject { ["software"] = notice.Software, ["text"] = notice.Text };
        return document;
    }

    /// <summary>The line for a terminal after a label, or no line without a notice.</summary>
    public static IEnumerable<string> Lines(StandIn? notice, string label = "  stand-in    ") =>
        notice is null ? [] : [label + notice.Text];

    /// <summary>The paragraph for the top of a page; empty without a notice.</summary>
    internal static string Paragraph(StandIn? notice) => notice is null ? "" : $"<p class=\"scale\">{Html.Prose(notice.Text)}</p>\n";
}
