using Aurigraph.Consensus.Log;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Audits;

/// <summary>What the disk of a stopped validator holds.</summary>
/// <param name="Node">The validator.</param>
/// <param name="Begin">The index that its log begins after; 0 if it was never compacted.</param>
/// <param name="Last">The last index of its log, committed or not.</param>
/// <param name="LastTerm">The term there.</param>
/// <param name="Balances">Its balances; null if it keeps none on disk.</param>
public sealed record DiskSurvey(NodeId Node, LogIndex Begin, LogIndex Last, Term LastTerm, BalanceAudit? Balances)
{
    /// <summary>Reads a data folder.</summary>
    internal static DiskSurvey Of(string folder)
    {
        using var node = StoppedNode.Open(folder, TimeProvider.System);
        LogIndex begin = node.Begin?.Index ?? LogIndex.Zero;
        LogEntry? last = node.Entries.LastOrDefault();
        return new DiskSurvey(
            node.Identity.Node, begin, last?.Index ?? begin, last?.Term ?? node.Begin?.Term ?? Term.Zero, node.AuditBalances());
    }
}
