using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>The leader sends entries to a follower (Raft paper, figure 2, AppendEntries). Without entries, it only asks whether the logs
/// agree up to <paramref name="PreviousIndex"/>.</summary>
/// <remarks>Appends to one follower should arrive in the order in which they were sent. One that overtakes another is rejected, and entries
/// that are merely late are then sent twice.</remarks>
/// <param name="From">The leader.</param>
/// <param name="To">The follower.</param>
/// <param name="Term">The leader's term.</param>
/// <param name="PreviousIndex">The index before the entries.</param>
/// <param name="PreviousTerm">The term of the leader's entry there.</param>
/// <param name="Entries">Consecutive entries from the index after <paramref name="PreviousIndex"/> on.</param>
/// <param name="Commit">The leader's commit index.</param>
public sealed record AppendRequest(
    NodeId From, NodeId To, Term Term, LogIndex PreviousIndex, Term PreviousTerm, EntrySlice Entries, LogIndex Commit)
    : EntryMessage(From, To, Term, PreviousIndex, PreviousTerm, Entries)
{
    private protected override string Details => Entries.IsEmpty ? $"no entries after {PreviousTerm}/{PreviousIndex}, commit {Commit}"
        : $"entries {Entries} after {PreviousTerm}/{PreviousIndex}, commit {Commit}";

    /// <inheritdoc/>
    public override ulong TraceHash
    {
        get
        {
            ulong hash = StableHash.Mix(StableHash.Mix(Fingerprint(5), PreviousIndex.Value), PreviousTerm.Value);
            hash = StableHash.Mix(StableHash.Mix(hash, Commit.Value), Entries.Count);
            foreach (LogEntry entry in Entries)
                hash = StableHash.Mix(hash, entry.TraceHash);
            return hash;
        }
    }
}
