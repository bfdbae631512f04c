using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Durability;

/// <summary>Tracks how much of the log and the hard state was given to the disk, and how much the disk has confirmed.</summary>
/// <remarks>Model: writes complete in the order in which they were issued, and several may be under way. The log may be truncated
/// meanwhile. Entries beyond the cut in writes issued before it never count as durable, even if the log later holds an entry of the same
/// term and index there: a write in between replaces it on disk.</remarks>
internal sealed class DurabilityTracker
{
    // The hard state in the last write that had one; once all writes are durable, equal to DurableState.
    private HardState _issuedState;

    // How many writes were issued; the last has this sequence number.
    private long _issuedWrites;

    // How many writes are durable: those up to this sequence number. Not above _issuedWrites.
    private long _completedWrites;

    // The lowest index cut from the log while writes under way held it. Writes before _truncatingWrite count only below it.
    private LogIndex _truncatedFrom;

    // The first write issued after the last truncation. It replaces the cut entries on disk.
    private long _truncatingWrite;

    // A snapshot that replaced the log and is not in any write yet; null if none.
    private SnapshotMark? _unissuedSnapshot;

    // The write that carries the last snapshot; 0 if there was none.
    private long _snapshotWrite;

    // The disk must be given a commit index that is at least this. Never decreases.
    private LogIndex _commitToKeep;

    public DurabilityTracker(HardState restoredState, LogIndex restoredLast)
    {
        _issuedState = restoredState;
        DurableState = restoredState;
        DurableIndex = restoredLast;
        FirstUnissued = restoredLast.Next;
    }

    /// <summary>Up to this index, the disk holds the same entries as the log in memory.</summary>
    public LogIndex DurableIndex { get; private set; }

    /// <summary>The hard state on disk.</summary>
    public HardState DurableState { get; private set; }

    /// <summary>The first entry not yet given to the disk.</summary>
    public LogIndex FirstUnissued { get; private set; }

    /// <summary>The number of writes under way.</summary>
    public long Outstanding => _issuedWrites - _completedWrites;

    /// <summary>Whether the vote for a candidate in a term is on disk.</summary>
    public bool HoldsVote(Term term, NodeId candidate) => DurableState.Term == term && DurableState.VotedFor == candidate;

    /// <summary>Whether a snapshot that replaced the log is not durable yet.</summary>
    public bool IsRestoring => _unissuedSnapshot is not null || _snapshotWrite > _completedWrites;

    /// <summary>Whether there is something to write: a snapshot, entries, or a new term or vote. A new commit index alone is
    /// written only after <see cref="KeepCommit"/>.</summary>
    public bool IsDue(Term term, NodeId votedFor, LogIndex last) =>
        _unissuedSnapshot is not null || FirstUnissued <= last || _issuedState.Term != term || _issuedState.VotedFor != votedFor
        || _issuedState.Commit < _commitToKeep;

    /// <summary>Notes that a restart must find an index committed.</summary>
    public void KeepCommit(LogIndex index) => _commitToKeep = LogIndex.Max(_commitToKeep, index);

    /// <summary>Notes that the log dropped its entries from an index on.</summary>
    public void Truncated(LogIndex from)
    {
        _truncatedFrom = _truncatingWrite > _completedWrites ? LogIndex.Min(_truncatedFrom, from) : from;
        _truncatingWrite = _issuedWrites + 1;
        FirstUnissued = LogIndex.Min(FirstUnissued, from);
        DurableIndex = LogIndex.Min(DurableIndex, from.Previous);
    }

    /// <summary>Notes that a snapshot replaced the log. The snapshot includes everything up to
    /// <paramref name="committed"/>.</summary>
    public void Replaced(SnapshotMark snapshot, LogIndex committed)
    {
        Truncated(committed.Next);
        _unissuedSnapshot = snapshot;
        FirstUnissued = snapshot.Index.Next;
    }

    /// <summary>Creates a write of everything that was not given to the disk yet.</summary>
    public DurableWrite Issue(HardState state, ReplicatedLog log, IReadOnlyList<ProtocolMessage> messagesAfter)
    {
        EntrySlice entries = log.Slice(FirstUnissued, log.LastIndex - FirstUnissued + 1);
        HardState? changed = state == _issuedState ? null : state;
        _issuedState = state;
        FirstUnissued = log.LastIndex.Next;
        SnapshotMark? snapshot = _unissuedSnapshot;
        _unissuedSnapshot = null;
        _issuedWrites++;
        if (snapshot is not null)
            _snapshotWrite = _issuedWrites;
        return new DurableWrite(_issuedWrites, changed, snapshot, entries, messagesAfter);
    }

    /// <summary>Notes that a write is durable.</summary>
    /// <exception cref="InvariantException">The write is not the next one in order, or the log does not hold its last entry.</exception>
    public void Complete(DurableWrite write, ReplicatedLog log)
    {
        if (write.Sequence != _completedWrites + 1 || write.Sequence > _issuedWrites)
        {
            throw new InvariantException(
                $"Write {write.Sequence} was reported as durable after write {_completedWrites} of {_issuedWrites}; " +
                "writes must complete in order, each once.");
        }

        _completedWrites = write.Sequence;
        DurableState = (HardState?)write.ProtocolState ?? DurableState;
        if (write.Entries.IsEmpty && write.Snapshot is null)
            return;
        (LogIndex index, Term term) = write.Entries.IsEmpty
            ? (write.Snapshot!.Index, write.Snapshot.Term)
            : (write.Entries.Last.Index, write.Entries.Last.Term);
        if (write.Sequence < _truncatingWrite)
        {
            DurableIndex = LogIndex.Max(DurableIndex, LogIndex.Min(index, _truncatedFrom.Previous));
            return;
        }

        if (!log.Matches(index, term))
        {
            throw new InvariantException(
                $"Entry {term}/{index} became durable, but the log, which ends with {log.LastTerm}/{log.LastIndex}, does not hold it.");
        }

        DurableIndex = index;
    }
}
