using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>What a node tells a peer about its history, as the end of a <see cref="PeerNotice"/> on lanes of version 5 and
/// later.</summary>
/// <param name="Head">The last point that the sender has reached.</param>
/// <param name="Echo">The sender's point at the index of the receiver's last <paramref name="Head"/>. It has no hashes if the sender no
/// longer knows them, and index 0 if the sender has not got there.</param>
public readonly record struct HistoryNotice(LedgerPoint Head, LedgerPoint Echo)
{
    /// <summary>The number of the sender's ledger, whatever its role; 0 if it knows none.</summary>
    public long Ledger { get; init; }

    /// <summary>The commit index of a sender that leads, has committed an entry of its term, and reaches most voters; otherwise 0. No node
    /// of its history has applied more, unless there is a newer leader.</summary>
    public LogIndex LeaderCommit { get; init; }

    /// <summary>Whether the sender waits for a comparison with the receiver.</summary>
    public bool Asks { get; init; }

    /// <summary>Whether the sender has reason to doubt its own history. Nobody should listen to it then.</summary>
    public bool IsApart { get; init; }
}
