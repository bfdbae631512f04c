using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports;

/// <summary>The notice that a report carries if its costs were fitted to other software, failed their check against the network's past,
/// or both.</summary>
/// <param name="Software">Name of that software, as its cost table states it; null for this project's node.</param>
/// <param name="FailedCheck">What was far off in that check; null if nothing was.</param>
/// <param name="IsLive">Whether the figures were measured, and so owe nothing to those costs.</param>
public sealed record StandIn(string? Software, string? FailedCheck, bool IsLive = false)
{
    // Fields of JSON documents. Each is left out if there is nothing to say.
    private const string SoftwareField = "standIn";
    private const string CheckField = "failedCheck";

    /// <summary>The notice, in whole sentences.</summary>
    public string Text => IsLive
        ? $"This live run runs Aurigraph.Sim’s own node, not {Software}. Its figures say nothing about {Software}."
        : string.Join(' ', Sentences());

    /// <summary>The notice for a report on these scenarios; null if none needs one.</summary>
    public static StandIn? Of(params IEnumerable<ExperimentDefinition> scenarios) =>
        Joined(scenarios.Select(s => Of(s.Costs.Software, s.Costs.FailedCheck)));

    /// <summary>The notice for a run; null if it needs none.</summary>
    public static StandIn? Of(RunResult result) => Of(result.Software, result.FailedCheck, result.Mode == "live");

    /// <summary>The notice with these parts; null if there is nothing to say.</summary>
    internal static StandIn? Of(string? software, string? failedCheck, bool isLive = false) =>
        software is null && (failedCheck is null || isLive) ? null : new StandIn(software, isLive ? null : failedCheck, isLive);

    /// <summary>One notice for the projections that have these.</summary>
    internal static StandIn? Joined(IEnumerable<StandIn?> notices)
    {
        StandIn[] all = [.. notices.OfType<StandIn>()];
        string? All(string separator, Func<StandIn, string?> part) =>
            all.Select(part).OfType<string>().Distinct(StringComparer.Ordinal).ToArray() is [_, ..] parts
                ? string.Join(separator, parts) : null;
        return Of(All(" and ", notice => notice.Software), All("; ", notice => notice.FailedCheck));
    }

    /// <summary>The notice that a result holds; null if it has none.</summary>
    internal static StandIn? In(JsonObject document) => Of(ResultFile.Text((document[SoftwareField] as JsonObject)?["software"]),
        ResultFile.Text(document[CheckField]), ResultFile.Text(document["mode"]) == "live");

    /// <summary>Returns a document, to which it adds the notice if there is one.</summary>
    public static JsonObject AddTo(JsonObject document, StandIn? notice)
    {
        if (notice?.Software is not null)
            document[SoftwareField] = new JsonObject { ["software"] = notice.Software, ["text"] = notice.Text };
        if (notice?.FailedCheck is not null)
            document[CheckField] = notice.FailedCheck;
        return document;
    }

    /// <summary>The line for a terminal, or no line without a notice.</summary>
    /// <param name="notice">The notice.</param>
    /// <param name="label">What comes before it; null for the label of a summary.</param>
    public static IEnumerable<string> Lines(StandIn? notice, string? label = null) =>
        notice is null ? [] : [(label ?? (notice.Software is null ? "  doubt       " : "  stand-in    ")) + notice.Text];

    /// <summary>What a report is about. A failed check adds to the scope; only other software replaces it.</summary>
    /// <param name="notice">The notice.</param>
    /// <param name="ofOwnNode">The sentence for a report on this project's node.</param>
    internal static string Scope(StandIn? notice, string ofOwnNode) =>
        notice is null ? ofOwnNode : notice.Software is null ? $"{ofOwnNode} {notice.Text}" : notice.Text;

    /// <summary>The paragraph for the top of a page; empty without a notice.</summary>
    internal static string Paragraph(StandIn? notice) => notice is null ? "" : $"<p class=\"scale\">{Html.Prose(notice.Text)}</p>\n";

    private IEnumerable<string> Sentences()
    {
        if (Software is not null)
        {
            yield return $"Aurigraph.Sim’s own node stands in for {Software}, with fitted costs. That leaves out {Software}’s own "
                + "batching, storage, reads and garbage collection, and its behaviour under faults and overload.";
        }
        if (FailedCheck is not null)
            yield return $"The costs failed their check against the network’s past: {PrintableText.Of(FailedCheck)}.";
    }
}
