using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Durability;

/// <summary>What a member finds on its disk when it starts.</summary>
/// <param name="ProtocolState">What the member had to remember besides its log; null on a new member.</param>
/// <param name="Entries">The log without gaps, from the index after <paramref name="LogBegin"/> on; empty on a new member.</param>
/// <param name="State">The last entry whose effect the state store holds; later entries are returned again. Null if nothing was ever
/// applied. A member may apply committed entries before its own disk holds them, so this may lie beyond the end of the log, or the log may
/// hold other entries there that were never committed. Then the state replaces the log, like a snapshot.</param>
/// <param name="LogBegin">The entry before the first one in the log: the last one compacted, or the end of the snapshot that replaced the
/// log. Null if the log begins at index 1. It is not above <paramref name="State"/>, and serves in its place if that is null.</param>
/// <param name="Checksums">The <see cref="LogEntry.Checksum"/> stored with each entry; null if the store checks entries itself.</param>
public sealed record RestoredState(
    ProtocolState? ProtocolState,
    IReadOnlyList<LogEntry> Entries,
    SnapshotMark? State = null,
    SnapshotMark? LogBegin = null,
    IReadOnlyList<ulong>? Checksums = null)
{
    /// <summary>The state of a member that never ran.</summary>
    public static RestoredState None { get; } = new(null, []);

    /// <summary>What a protocol's own member remembered; null on a new member.</summary>
    /// <param name="self">The member, for errors.</param>
    /// <exception cref="InvariantException">Another protocol wrote it.</exception>
    internal T? StateOf<T>(NodeId self)
        where T : ProtocolState => ProtocolState is null or T
        ? (T?)ProtocolState
        : throw new InvariantException(
            $"The disk of {self} was written by another consensus protocol: it holds {ProtocolState}. " +
            "Start the node with that protocol: a network keeps the one that it began with.");

    /// <summary>Describes an entry that fails its checksum, with the remedy.</summary>
    /// <param name="self">The member.</param>
    /// <param name="position">Position of the entry in <see cref="Entries"/>.</param>
    public string DamageOf(NodeId self, int position)
    {
        (LogEntry entry, ulong kept) = (Entries[position], Checksums?[position] ?? Entries[position].Checksum);
        return $"The log of {self} is corrupted: entry {entry.Index} of term {entry.Term} fails its checksum " +
            $"(computed {entry.Checksum:x16}, stored {kept:x16}). " +
            "Empty its disk; the node then rejoins as a new member. This is safe only while the other members " +
            "still include a quorum with intact disks. Do not restore an older copy of the disk: it lacks votes that were counted.";
    }

    /// <summary>Creates the log in memory.</summary>
    /// <param name="self">The member, for errors.</param>
    /// <exception cref="InvariantException">The log has gaps, its terms fall, or an entry fails its checksum.</exception>
    internal ReplicatedLog OpenLog(NodeId self)
    {
        ReplicatedLog log = LogBegin is { } begin ? new ReplicatedLog(begin.Index, begin.Term) : new ReplicatedLog();
        for (int i = 0; i < Entries.Count; i++)
        {
            // A damaged entry stops the member. It can neither apply the entry nor drop it with those that follow: it may have acknowledged
            // them.
            if (Checksums is { } kept && kept[i] != Entries[i].Checksum)
                throw new InvariantException(DamageOf(self, i));
            log.Append(Entries[i]);
        }

        return log;
    }
}
