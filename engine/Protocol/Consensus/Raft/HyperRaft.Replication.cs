using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>The leader's side of replication (Raft paper, section 5.3; pipelining: thesis, section 10.2.1).</content>
public sealed partial class HyperRaft
{
    // On a leader: the commit index rose since the last Replicate.
    private bool _hasCommitUpdate;

    /// <summary>Reports that the transport had no room for a message of this core. An append is taken back, and its receiver gets only
    /// heartbeats until <see cref="Drained"/>. Other messages count as lost, which the protocol tolerates.</summary>
    public void SendRefused(ProtocolMessage message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (_role != RaftRole.Leader || message.Term != _term || _progress.Find(message.To) is not { } follower)
            return;
        if (message is AppendRequest append)
            follower.UndoAppend(append.PreviousIndex, hadEntries: !append.Entries.IsEmpty);
        else if (message is Heartbeat)
            follower.UndoHeartbeat();
        else if (message is SnapshotRequest)
            follower.CompleteSnapshot(delivered: false);
    }

    /// <summary>Reports that the transport has room again for messages to a node.</summary>
    public void Drained(NodeId node)
    {
        if (_progress.Find(node) is { } follower)
            follower.IsTransportFull = false;
    }

    /// <summary>Reports that the transport lost its connection to a node. Recent messages may not have arrived,
    /// so the leader probes the node.</summary>
    public void ReportUnreachable(NodeId node)
    {
        if (_role == RaftRole.Leader && _progress.Find(node) is { } follower)
            follower.MarkUnreachable();
    }

    private void HandleAppendResponse(AppendResponse response)
    {
        if (_role != RaftRole.Leader || _progress.Find(response.From) is not { } follower)
            return;
        follower.IsActive = true;
        if (!response.Success)
        {
            var hint = LogIndex.Min(response.HintIndex, _log.LastIndex);
            LogIndex agreed = response.HintTerm > Term.Zero ? _log.FindConflictByTerm(hint, response.HintTerm) : hint;
            if (follower.Reject(response.Index, agreed))
                follower.IsProbeDue = true;
        }
        else if (response.Index > _log.LastIndex)
        {
            IgnoredMessages++;
        }
        else if (follower.Confirm(response.Index, _log.FirstIndex))
        {
            if (response.Index > _commit)
                CommitDurableOnQuorum();
            SendTimeoutNowIfCaughtUp(follower);
        }
    }

    private void HandleHeartbeatResponse(HeartbeatResponse response)
    {
        if (_role != RaftRole.Leader || _progress.Find(response.From) is not { } follower)
            return;
        follower.IsActive = true;
        _isFollowerHeardSinceProbe = true;
        follower.HeartbeatAnswered(Math.Min(response.Round, _round), _log.LastIndex);
        CompleteRound();
    }

    /// <summary>Creates all messages that can be sent now. Runs once per drain, so that proposals made in between share appends.</summary>
    private void Replicate()
    {
        foreach (Progress follower in _progress.Followers)
        {
            if (follower.WasSentAll(_log.LastIndex, _commit))
                continue;
            if (NeedsSnapshot(follower))
            {
                SendSnapshot(follower);
                continue;
            }

            while (follower.TakesEntries && follower.Next <= _log.LastIndex)
            {
                if (!SendEntries(follower))
                    break;
            }

            if (!follower.IsPaused && (follower.IsProbeDue || IsCommitUpdateDue(follower)))
                SendEmptyAppend(follower);
        }

        _hasCommitUpdate = false;
    }

    /// <summary>Whether an empty append should tell a follower the commit index. An idle follower gets one at once; a busy one learns the
    /// index from its next append, unless <see cref="CoreOptions.EagerCommitUpdates"/> is set.</summary>
    private bool IsCommitUpdateDue(Progress follower)
    {
        if (_hasCommitUpdate && _options.EagerCommitUpdates)
            return follower.CommitSent < _commit || follower.State == ProgressState.Probe;
        bool isIdle = follower.State == ProgressState.Replicate && (follower.Window.Count == 0 || _options.EagerCommitUpdates);
        return isIdle && follower.NeedsCommit(_commit);
    }

    /// <summary>Sends one append with as many entries as the limits allow. Returns false if the window has
    /// no room for even the next entry.</summary>
    private bool SendEntries(Progress follower)
    {
        long free = follower.Window.FreeBytes;
        long room = Math.Min(_options.MaxAppendBytes, free);
        bool firstGoesAlone = follower.Window.Count == 0 || _log[follower.Next].Size <= free;
        EntrySlice entries = _log.SliceWithin(follower.Next, _options.MaxAppendEntries, room, firstGoesAlone, out long bytes);
        if (entries.IsEmpty)
            return false;
        LogIndex previous = follower.Next.Previous;
        _messages.Add(new AppendRequest(_self, follower.Node, _term, previous, _log.TermAt(previous), entries, _commit));
        follower.RecordAppend(entries.Last.Index, entries.Count, bytes, _commit);
        return true;
    }

    /// <summary>Tells a follower the commit index and asks for a response that is overdue. A follower that has all earlier entries confirms
    /// them again. One that missed some rejects the append, and probing finds where.</summary>
    private void SendEmptyAppend(Progress follower)
    {
        LogIndex previous = follower.Next.Previous;
        _messages.Add(new AppendRequest(_self, follower.Node, _term, previous, _log.TermAt(previous), default, _commit));
        follower.RecordAppend(previous, 0, 0, _commit);
    }

    private void SendHeartbeat(Progress follower)
    {
        var commit = LogIndex.Min(follower.Match, _commit);
        _messages.Add(new Heartbeat(_self, follower.Node, _term, commit, _round));
        follower.RecordCommitSent(commit);
    }
}
