using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Snapshots;

namespace Aurigraph.Consensus.Durability;

/// <summary>One write to the log store.</summary>
/// <remarks>Each write becomes durable as a whole, in the order of the drains that returned them. Several may be under way. The caller
/// reports each with <see cref="IOrderingCore.Persisted"/>, in the same order.</remarks>
public sealed class DurableWrite
{
    internal DurableWrite(
        long sequence, ProtocolState? protocolState, SnapshotMark? snapshot, EntrySlice entries,
        IReadOnlyList<ProtocolMessage> messagesAfter)
    {
        Sequence = sequence;
        ProtocolState = protocolState;
        Snapshot = snapshot;
        Entries = entries;
        MessagesAfter = messagesAfter;
    }

    /// <summary>Numbers the writes since the member started, from 1.</summary>
    public long Sequence { get; }

    /// <summary>What else to remember; null if it has not changed since the last write.</summary>
    public ProtocolState? ProtocolState { get; }

    /// <summary>A snapshot that replaces the whole log: of the log store's entries, only those of this write remain valid. The write is
    /// durable only once the snapshot's state is. Null if there is none.</summary>
    public SnapshotMark? Snapshot { get; }

    /// <summary>Entries to store. They replace everything in the store from the index of the first one on.</summary>
    public EntrySlice Entries { get; }

    /// <summary>Messages that rely on the content of this write. Send them only once it is durable.</summary>
    public IReadOnlyList<ProtocolMessage> MessagesAfter { get; }

    /// <inheritdoc/>
    public override string ToString() =>
        $"write {Sequence}: {ProtocolState?.ToString() ?? "same state"}, {(Snapshot is null ? "" : $"{Snapshot}, ")}{Entries}";
}
