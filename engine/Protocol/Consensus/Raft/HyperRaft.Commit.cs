using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Durable, committed and applied entries (Raft paper, sections 5.3 and 5.4.2; parallel disk
/// writes: thesis, section 10.2.1).</content>
public sealed partial class HyperRaft
{
    // The highest index that the caller reported as applied. Never decreases.
    private LogIndex _applied;

    // Drain has returned every entry up to here, or a snapshot that includes it. Never decreases.
    private LogIndex _returnedCommit;

    /// <summary>Reports that a write is durable. The caller may now send its <see cref="DurableWrite.MessagesAfter"/>.</summary>
    /// <exception cref="InvariantException">The write is not the next one in order.</exception>
    public void Persisted(DurableWrite write)
    {
        ArgumentNullException.ThrowIfNull(write);
        _durability.Complete(write, _log);
        RestartDiskWatch();
        if (_isVotePending && _durability.HoldsVote(_term, _votedFor))
            RestartElectionTimer();
        if (_role == RaftRole.Candidate && _durability.HoldsVote(_term, _self))
        {
            _tally.Record(_self, granted: true);
            SettleElection();
        }
        else if (_role == RaftRole.Leader)
        {
            CommitDurableOnQuorum();
        }
        else
        {
            AcknowledgeDurable();
        }
    }

    /// <summary>Reports that the state machine has applied all entries up to an index. Configuration
    /// changes among them take effect.</summary>
    /// <exception cref="InvariantException">The index is above what was handed out, or below what was already applied.</exception>
    public void Applied(LogIndex index)
    {
        if (index < _applied || index > _returnedCommit)
            throw InvariantBroken($"index {index} was reported as applied, expected {_applied} to {_returnedCommit}");
        while (_applied < index)
        {
            _applied = _applied.Next;
            if (_log.Contains(_applied) && _log[_applied].Payload is ConfigurationChange change)
                ApplyChange(change);
        }

        LeaveJointIfDue();
    }

    /// <summary>Commits what is durable on a quorum. A leader counts only entries of its own term; earlier ones are committed with
    /// them (Raft paper, section 5.4.2).</summary>
    private void CommitDurableOnQuorum()
    {
        LogIndex reached = _progress.CommittedIndex(_durability.DurableIndex);
        if (reached <= _commit || _log.TermAt(reached) != _term)
            return;
        for (LogIndex index = _commit.Next; index <= reached; index = index.Next)
            _uncommittedBytes -= _log[index].QuotaSize;
        CommitTo(reached);
        _hasCommitUpdate = true;
    }

    /// <summary>The commit of a configuration change is written at once. Voters that forgot it in a restart would count the old members,
    /// and a quorum of the new ones might elect nobody.</summary>
    private void CommitTo(LogIndex index)
    {
        if (index > _log.LastIndex)
            throw InvariantBroken($"index {index} was committed, but the log ends before it");
        while (_commit < index)
        {
            _commit = _commit.Next;
            if (_log[_commit].Payload is ConfigurationChange)
                _durability.KeepCommit(_commit);
        }
    }
}
