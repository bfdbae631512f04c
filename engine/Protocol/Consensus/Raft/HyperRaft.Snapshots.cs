using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Snapshots and compaction (Raft paper, section 7; thesis, chapter 5). The core decides when a follower needs a snapshot and
/// which entries it replaces. The caller creates, carries and restores the content.</content>
public sealed partial class HyperRaft
{
    // A snapshot that the next Drain hands out to replace the state machine's state; null if none. Ends at _applied.
    private SnapshotMark? _pendingRestore;

    /// <summary>Drops the entries up to an index. Followers that lack them get a snapshot from now on.</summary>
    /// <exception cref="InvariantException">Some of the entries are not applied or not durable on this member.</exception>
    public void Compact(LogIndex upTo)
    {
        if (upTo <= _log.BaseIndex)
            return;
        if (upTo > _applied || upTo > _durability.DurableIndex)
            throw InvariantBroken($"compaction up to {upTo} would lose entries that are not applied and durable");
        _log.CompactTo(upTo);
    }

    /// <inheritdoc/>
    public void Lighten(LogIndex upTo, Func<LogEntry, LogEntry> lighter) => _log.Lighten(upTo, lighter);

    /// <inheritdoc/>
    public void SnapshotArrived(NodeId from, Term term, SnapshotMark snapshot) => Step(new SnapshotRequest(from, _self, term, snapshot));

    /// <inheritdoc/>
    public LogIndex ConfirmedBy(NodeId node) => _role == RaftRole.Leader && _progress.Find(node) is { } follower ? follower.Match : default;

    /// <summary>Reports that the content of a snapshot was carried to a node, or could not be. Whether the node restored it shows
    /// in its response to the leader.</summary>
    public void ReportSnapshot(NodeId node, bool delivered)
    {
        if (_role == RaftRole.Leader && _progress.Find(node) is { } follower)
            follower.CompleteSnapshot(delivered);
    }

    /// <summary>Whether the next append to a follower would begin with a compacted entry.</summary>
    private bool NeedsSnapshot(Progress follower) => follower.Next <= _log.BaseIndex && follower.State != ProgressState.Snapshot;

    /// <summary>Sends a snapshot at the applied index, but only to a follower that responds.</summary>
    private void SendSnapshot(Progress follower)
    {
        if (!follower.IsActive || follower.IsPaused || !_log.HasTerm(_applied))
            return;
        var mark = new SnapshotMark(_applied, _log.TermAt(_applied), _configuration);
        AddNote($"sends {follower.Node} a snapshot up to {mark.Index}: its log begins after {_log.BaseIndex}");
        _messages.Add(new SnapshotRequest(_self, follower.Node, _term, mark));
        follower.RecordSnapshot(mark.Index);
    }

    private void HandleSnapshot(SnapshotRequest request)
    {
        if (!IsFromLeader(request))
            return;
        LeaderHeard(request.From);
        if (!Restore(request.Snapshot))
        {
            Acknowledge(request.From, _commit);
            return;
        }

        _messagesAfterWrite.Add(AppendResponse.Matched(_self, request.From, _term, request.Snapshot.Index));
    }

    /// <summary>Replaces the log with a snapshot. Returns false if the log already holds everything in it, or if its
    /// configuration does not include this member.</summary>
    private bool Restore(SnapshotMark snapshot)
    {
        if (snapshot.Index <= _commit || !snapshot.Configuration.Contains(_self))
            return false;
        if (_log.Matches(snapshot.Index, snapshot.Term))
        {
            CommitTo(snapshot.Index);
            return false;
        }

        _durability.Replaced(snapshot, _commit);
        _log.ResetTo(snapshot.Index, snapshot.Term);
        _commit = snapshot.Index;
        _acknowledgeWhenDurable = LogIndex.Zero;
        if (snapshot.Index > _applied)
        {
            // Entries that the state machine is still applying all end before the snapshot.
            _pendingRestore = snapshot;
            _applied = snapshot.Index;
            _returnedCommit = LogIndex.Max(_returnedCommit, snapshot.Index);
            AdoptConfiguration(snapshot.Configuration);
        }

        return true;
    }
}
