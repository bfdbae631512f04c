using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>The follower's side of replication (Raft paper, section 5.3).</content>
public sealed partial class HyperRaft
{
    // The end of the entries that match the leader's log but were still being written when the append arrived. Acknowledged once durable; 0
    // if none. Always owed to the leader of _term.
    private LogIndex _acknowledgeWhenDurable;

    // The leader that _acknowledgeWhenDurable is owed to. Unused while that is 0.
    private NodeId _acknowledgeTo;

    private void HandleAppend(AppendRequest append)
    {
        if (!IsFromLeader(append))
            return;
        LeaderHeard(append.From);
        if (append.PreviousIndex < _commit)
        {
            // Committed entries match the leader's. They may have been compacted, so they cannot be compared again.
            Acknowledge(append.From, _commit);
            return;
        }

        if (!_log.Matches(append.PreviousIndex, append.PreviousTerm))
        {
            LogIndex agreed = _log.FindConflictByTerm(LogIndex.Min(append.PreviousIndex, _log.LastIndex), append.PreviousTerm);
            AddNote($"rejects entries from {append.From}: its log does not hold {append.PreviousTerm}/{append.PreviousIndex} "
                + $"and may agree up to {agreed}");
            _messages.Add(AppendResponse.Rejected(
                _self, append.From, _term, append.PreviousIndex, agreed, _log.HasTerm(agreed) ? _log.TermAt(agreed) : Term.Zero));
            return;
        }

        if (!AppendMissing(append.Entries))
        {
            IgnoredMessages++;
            return;
        }

        Acknowledge(append.From, append.LastIndex);
        CommitTo(LogIndex.Min(append.Commit, append.LastIndex));
    }

    private void HandleHeartbeat(Heartbeat heartbeat)
    {
        if (!IsFromLeader(heartbeat))
            return;
        LeaderHeard(heartbeat.From);
        if (heartbeat.Commit <= _log.LastIndex)
            CommitTo(heartbeat.Commit);
        else
            RecordLoss(heartbeat.Commit);
        _messages.Add(new HeartbeatResponse(_self, heartbeat.From, _term, heartbeat.Round));
    }

    /// <summary>Whether the message comes from the leader of this term. A term has one leader (election safety), so messages
    /// from a second one are ignored.</summary>
    private bool IsFromLeader(ProtocolMessage message)
    {
        if (_leader.IsNone || _leader == message.From)
            return true;
        IgnoredMessages++;
        return false;
    }

    /// <summary>Skips the entries that the log already has, removes the first that conflicts and all after it, and appends
    /// the rest (Raft paper, figure 2, AppendEntries, steps 3 and 4). Returns false if this would remove a committed entry,
    /// which no correct leader asks for.</summary>
    private bool AppendMissing(EntrySlice entries)
    {
        int known = 0;
        while (known < entries.Count && _log.Matches(entries[known].Index, entries[known].Term))
            known++;
        if (known == entries.Count)
            return true;
        LogIndex first = entries[known].Index;
        if (first <= _commit)
            return false;
        if (_log.Contains(first))
        {
            _log.TruncateFrom(first);
            _durability.Truncated(first);
        }

        for (int i = known; i < entries.Count; i++)
            _log.Append(entries[i]);
        return true;
    }

    /// <summary>Confirms that the log matches the leader's up to an index. The response leaves at once if the index is durable. Otherwise
    /// it waits for the write that makes it durable, whether that is under way or comes with the next drain.</summary>
    private void Acknowledge(NodeId leader, LogIndex match)
    {
        if (IsWriteDue)
            _messagesAfterWrite.Add(AppendResponse.Matched(_self, leader, _term, match));
        else if (match <= _durability.DurableIndex)
            _messages.Add(AppendResponse.Matched(_self, leader, _term, match));
        else
            (_acknowledgeWhenDurable, _acknowledgeTo) = (LogIndex.Max(_acknowledgeWhenDurable, match), leader);
    }

    private void AcknowledgeDurable()
    {
        if (_acknowledgeWhenDurable == LogIndex.Zero || _durability.DurableIndex < _acknowledgeWhenDurable)
            return;
        _messages.Add(AppendResponse.Matched(_self, _acknowledgeTo, _term, _acknowledgeWhenDurable));
        _acknowledgeWhenDurable = LogIndex.Zero;
    }
}
