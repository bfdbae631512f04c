using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer.Messages;

/// <summary>The sequencer sends committed entries to a follower. Without entries, it asks how much of the log the follower has.</summary>
/// <param name="From">The sequencer.</param>
/// <param name="To">The follower.</param>
/// <param name="Term">The sequencer's term.</param>
/// <param name="PreviousIndex">The index before the entries.</param>
/// <param name="PreviousTerm">The term of the entry there.</param>
/// <param name="Entries">Consecutive entries from the index after <paramref name="PreviousIndex"/> on.</param>
public sealed record SequencedEntries(
    NodeId From, NodeId To, Term Term, LogIndex PreviousIndex, Term PreviousTerm, EntrySlice Entries)
    : EntryMessage(From, To, Term, PreviousIndex, PreviousTerm, Entries)
{
    private protected override string Details => $"entries {Entries} after {PreviousTerm}/{PreviousIndex}";

    /// <inheritdoc/>
    public override ulong TraceHash
    {
        get
        {
            ulong hash = StableHash.Mix(StableHash.Mix(Fingerprint(1), PreviousIndex.Value), PreviousTerm.Value);
            hash = StableHash.Mix(hash, Entries.Count);
            foreach (LogEntry entry in Entries)
                hash = StableHash.Mix(hash, entry.TraceHash);
            return hash;
        }
    }
}
