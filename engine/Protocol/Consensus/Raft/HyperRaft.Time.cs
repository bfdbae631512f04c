using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Timers.</content>
public sealed partial class HyperRaft
{
    // The sum of all Advance calls: time since this member started. All times below are on this clock.
    private Duration _now;

    // When the current wait for a leader began.
    private Duration _waitStartedAt;

    // The length of the current wait. At least ElectionTimeoutMin. Redrawn for an election or a vote, kept when the leader is heard.
    private Duration _electionTimeout;

    // _waitingSince + _electionTimeout. Ignored on a leader.
    private Duration _electionDeadline;

    // On a leader: when the next heartbeats are due.
    private Duration _heartbeatDeadline;

    // On a leader: when it next checks that it heard from a quorum.
    private Duration _checkQuorumDeadline;

    // On a follower that knows its leader: when the last message from it arrived.
    private Duration _leaderHeardAt;

    // Until this time a restarted member ignores candidates, because before the restart it may have heard a leader
    // that holds a lease. 0 without lease reads.
    private Duration _ignoresCandidatesUntil;

    /// <summary>Passes the time since the last call, or since the start. Call it before any other input, and no later than
    /// the deadline of the last output.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    public void Advance(Duration elapsed)
    {
        if (elapsed < Duration.Zero)
            throw new ArgumentOutOfRangeException(nameof(elapsed), elapsed, "Time does not run backwards; pass the elapsed time.");
        _now += elapsed;
        if (_role == RaftRole.Leader)
            TickLeader();
        else if (_now >= _electionDeadline)
            OnElectionTimeout();
    }

    /// <summary>Sets the length of the current wait, counted from its start. For callers that script elections.</summary>
    internal void SetElectionTimeout(Duration timeout)
    {
        _electionTimeout = timeout;
        _electionDeadline = _waitStartedAt + timeout;
    }

    private void OnElectionTimeout()
    {
        if (CanCampaign())
            Campaign();
        else
            RestartElectionTimer();
    }

    private void TickLeader()
    {
        ProbeOtherDisksIfDue();
        if (IsDiskStalled())
        {
            AddNote("steps down: its disk has completed no write for too long");
            BecomeFollower(_term);
            return;
        }

        if (_now >= _checkQuorumDeadline)
        {
            _checkQuorumDeadline = _now + _options.ElectionTimeoutMin;
            if (_options.CheckQuorum && !_progress.TakeQuorumActivity())
            {
                AddNote("steps down: it heard from no quorum within an election time-out");
                BecomeFollower(_term);
                return;
            }
        }

        if (!_transferee.IsNone && _now >= _transferDeadline)
            EndTransfer();
        if (_now < _heartbeatDeadline)
            return;
        _heartbeatDeadline = _now + NextHeartbeat();
        if (_options.LeaseReads)
            BeginRound();
        else
            SendHeartbeats();
    }

    private void SendHeartbeats()
    {
        foreach (Progress follower in _progress.Followers)
            SendHeartbeat(follower);
    }

    private Duration NextDeadline()
    {
        Duration deadline = _electionDeadline;
        if (_role == RaftRole.Leader)
        {
            deadline = _options.CheckQuorum ? Duration.Min(_heartbeatDeadline, _checkQuorumDeadline) : _heartbeatDeadline;
            if (!_transferee.IsNone)
                deadline = Duration.Min(deadline, _transferDeadline);
        }

        return Duration.Max(deadline - _now, Duration.Zero);
    }

    private Duration NextHeartbeat() => _options.Heartbeat + (_options.HeartbeatJitter?.Invoke() ?? Duration.Zero);

    /// <summary>Starts a new wait for a leader with a newly drawn time-out.</summary>
    private void RestartElectionTimer()
    {
        _electionTimeout = _options.DrawElectionTimeout();
        if (_electionTimeout < _options.ElectionTimeoutMin)
            throw InvariantBroken(
                $"the drawn election time-out {_electionTimeout} is below ElectionTimeoutMin {_options.ElectionTimeoutMin}");
        _isVotePending = false;
        _waitStartedAt = _now;
        _electionDeadline = _now + _electionTimeout;
    }

    /// <summary>Follows the leader of this term and restarts the current wait, without a new time-out.</summary>
    private void LeaderHeard(NodeId leader)
    {
        if (_role != RaftRole.Follower)
            BecomeFollower(_term);
        _leader = leader;
        _leaderHeardAt = _now;
        _isVotePending = false;
        _waitStartedAt = _now;
        _electionDeadline = _now + _electionTimeout;
    }
}
