using Aurigraph.Units;

namespace Aurigraph.Checkers.Leaders;

/// <summary>Checks that a leader never removes or replaces entries of its own log (Raft paper, figure 3).</summary>
internal static class LeaderAppendOnly
{
    /// <summary>Checks a log that lost its entries from an index on. Returns the violation, if any.</summary>
    public static string? Truncated(ObservedNode node, Term term, LogIndex from) => node.LeadingTerm == term && term > Term.Zero
        ? $"leader append-only: {node} leads in term {term} and removed entries {from} to {node.Log.Last} of its own log"
        : null;
}
