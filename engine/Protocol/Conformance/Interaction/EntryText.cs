using System.Text;
using Aurigraph.Conformance.Vectors;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <summary>Formats an entry on one line: <c>1/12 EntryNormal "text"</c> or <c>1/13 EntryConfChangeV2 v2 r3</c>.</summary>
internal static class EntryText
{
    /// <summary>Marks configuration changes that were proposed in the older, single-step format.</summary>
    public static ReadOnlySpan<byte> OneStepForm => [1];

    /// <summary>Formats an entry.</summary>
    public static string Of(LogEntry entry) => Of(entry.Term, entry.Index, entry.Payload);

    /// <summary>Formats an entry that may not have an index yet.</summary>
    public static string Of(Term term, LogIndex index, EntryPayload? payload) => payload switch
    {
        ConfigurationChange change =>
            ($"{term}/{index} {(change.Context.IsEmpty ? "EntryConfChangeV2" : "EntryConfChange")} "
                + ChangeNotation.Of(change.Steps)).TrimEnd(),
        ProposalText proposal => $"{term}/{index} EntryNormal {Quoted(proposal.Text)}",
        _ => $"{term}/{index} EntryNormal \"\"",
    };

    /// <summary>Formats a list of entries in brackets: a single entry on the same line, several on separate lines.</summary>
    public static IReadOnlyList<string> List(string before, IReadOnlyList<LogEntry> entries, string after = "") => entries.Count == 1
        ? [$"{before}[{Of(entries[0])}]{after}"]
        : [$"{before}[", .. entries.Select(entry => $"  {Of(entry)}"), $"]{after}"];

    private static string Quoted(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (char c in text)
            quoted.Append(c is '"' or '\\' ? $"\\{c}" : c.ToString());
        return quoted.Append('"').ToString();
    }
}
