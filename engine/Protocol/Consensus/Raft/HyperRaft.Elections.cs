using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Elections (Raft paper, sections 5.2 and 5.4.1; thesis, sections 4.2.3, 6.2 and 9.6).</content>
public sealed partial class HyperRaft
{
    // A vote in _term, own or granted, is being written, and the election timer was not restarted since. The vote counts only once it is
    // durable, so the voter then restarts its timer and gives the election a full time-out. The restart when it casts the vote is not
    // enough: that wait could end during the disk write, and the voter would run against the candidate it votes for.
    private bool _isVotePending;

    /// <summary>Whether this member ignores candidates: it leads, it heard the leader of this term within the minimum election time-out, or
    /// it may have heard one shortly before it restarted.</summary>
    private bool IsBoundToLeader => _options.CheckQuorum &&
        (_role == RaftRole.Leader || (!_leader.IsNone && _now - _leaderHeardAt < _options.ElectionTimeoutMin)
            || _now < _ignoresCandidatesUntil);

    /// <summary>Starts an election as if the election time-out had passed. Does nothing on a leader or
    /// on a member that may not lead. With lease reads, it also does nothing within the minimum election time-out after the member heard
    /// its leader: the leader may hold a lease that counts on this member.</summary>
    public void Campaign()
    {
        if (!CanCampaign() || (_options.LeaseReads && IsBoundToLeader))
            return;
        AddNote($"hears no leader and runs for term {_term.Next}");
        ResetElection();
        if (_options.PreVote)
            RequestPreVotes();
        else
            RequestVotes(isTransfer: false);
    }

    /// <summary>Forgets the leader of the term, so that this follower may help to elect another one. The leader's next message restores it.
    /// Refused with lease reads, which rely on followers that remember their leader.</summary>
    /// <returns>Whether a leader was known and is now forgotten.</returns>
    public bool ForgetLeader()
    {
        if (_role != RaftRole.Follower || _leader.IsNone || _options.LeaseReads)
            return false;
        _leader = NodeId.None;
        return true;
    }

    private void CampaignForTransfer()
    {
        if (!CanCampaign())
            return;
        ResetElection();
        RequestVotes(isTransfer: true);
    }

    /// <summary>Only a voter that knows who votes may run for leader. It must not run while a snapshot is being restored, while a committed
    /// configuration change is not applied, or after it lost entries that it had acknowledged.</summary>
    private bool CanCampaign() =>
        _role != RaftRole.Leader && IsVoter && LostIndex == LogIndex.Zero && !_durability.IsRestoring && !HasUnappliedChange();

    private void ResetElection()
    {
        RestartElectionTimer();
        _leader = NodeId.None;
        _acknowledgeWhenDurable = LogIndex.Zero;
        _tally.Clear();
    }

    private void BecomeFollower(Term term)
    {
        if (term > _term)
        {
            _term = term;
            _votedFor = NodeId.None;
            _isVotePending = false;
            _messagesAfterWrite.Clear();
        }

        bool hasTimer = _role != RaftRole.Leader;
        if (_role == RaftRole.Leader)
            StopLeading();
        _role = RaftRole.Follower;
        _leader = NodeId.None;
        _acknowledgeWhenDurable = LogIndex.Zero;
        if (!hasTimer)
            RestartElectionTimer();
    }

    private void StopLeading()
    {
        AddNote($"stops leading; the term is {_term}");
        EndTransfer();
        DropReads();
        _hasCommitUpdate = false;
    }

    private void RequestPreVotes()
    {
        _role = RaftRole.PreCandidate;
        _tally.Record(_self, granted: true);
        foreach (Progress voter in _progress.Followers)
        {
            if (_configuration.IsVoter(voter.Node))
                _messages.Add(new PreVoteRequest(_self, voter.Node, _term.Next, _log.LastIndex, _log.LastTerm));
        }

        if (_tally.Outcome == VoteOutcome.Won)
            RequestVotes(isTransfer: false);
    }

    /// <summary>The requests leave while the candidate's own vote is being written. If the end of its log is not durable
    /// yet, they wait for the write: after a crash the candidate could run in this term again, and would count votes
    /// granted to a log that it has lost.</summary>
    private void RequestVotes(bool isTransfer)
    {
        _role = RaftRole.Candidate;
        _term = _term.Next;
        _votedFor = _self;
        _messagesAfterWrite.Clear();
        _tally.Clear();
        RestartElectionTimer();
        _isVotePending = true;
        List<ProtocolMessage> requests = _durability.DurableIndex == _log.LastIndex ? _messages : _messagesAfterWrite;
        foreach (Progress voter in _progress.Followers)
        {
            if (_configuration.IsVoter(voter.Node))
                requests.Add(new VoteRequest(_self, voter.Node, _term, _log.LastIndex, _log.LastTerm, isTransfer));
        }
    }

    private void HandlePreVoteRequest(PreVoteRequest request)
    {
        if (!IsDiskGenerationConfigured() || (request.Term > _term && IsBoundToLeader))
            return;
        bool isFree = request.Term > _term || (request.Term == _term && CanVoteFor(request.From));
        bool granted = isFree && _log.IsUpToDate(request.LastIndex, request.LastTerm);
        if (!granted)
            ExplainRefusal(request.From, request.Term, isFree);
        _messages.Add(granted
            ? new PreVoteResponse(_self, request.From, request.Term, Granted: true)
            : new PreVoteResponse(_self, request.From, _term, Granted: false, _commit, _log.TermAt(_commit)));
    }

    /// <summary>A member that does not know yet that it is a voter answers all the same. The candidate counts only voters.</summary>
    private void HandleVoteRequest(VoteRequest request)
    {
        if (!IsDiskGenerationConfigured())
            return;
        bool granted = CanVoteFor(request.From) && _log.IsUpToDate(request.LastIndex, request.LastTerm);
        if (!granted)
        {
            ExplainRefusal(request.From, request.Term, CanVoteFor(request.From));
            RefuseVote(request.From);
            return;
        }

        bool isRepeated = _votedFor == request.From;
        _votedFor = request.From;
        if (_role == RaftRole.PreCandidate)
            _role = RaftRole.Follower;
        RestartElectionTimer();
        var grant = new VoteResponse(_self, request.From, _term, Granted: true);
        if (_durability.HoldsVote(_term, request.From))
        {
            _messages.Add(grant);
        }
        else if (!isRepeated)
        {
            _isVotePending = true;
            _messagesAfterWrite.Add(grant);
        }
    }

    private void ExplainRefusal(NodeId candidate, Term term, bool isFree)
    {
        string reason = isFree ? $"its own log is newer, up to {_log.LastTerm}/{_log.LastIndex}"
            : _votedFor.IsNone ? $"{_leader} leads" : $"it voted for {_votedFor} in term {_term}";
        AddNote($"refuses {candidate} its vote for term {term}: {reason}");
    }

    private void RefuseVote(NodeId candidate) =>
        _messages.Add(new VoteResponse(_self, candidate, _term, Granted: false, _commit, _log.TermAt(_commit)));

    private bool CanVoteFor(NodeId candidate) => _votedFor == candidate || (_votedFor.IsNone && _leader.IsNone);

    private void HandlePreVoteResponse(PreVoteResponse response)
    {
        LearnCommit(response.CommitIndex, response.CommitTerm);
        if (_role != RaftRole.PreCandidate || response.Term != (response.Granted ? _term.Next : _term))
            return;
        _tally.Record(response.From, response.Granted);
        if (_tally.Outcome == VoteOutcome.Won)
            RequestVotes(isTransfer: false);
        else if (_tally.Outcome == VoteOutcome.Lost)
            _role = RaftRole.Follower;
    }

    private void HandleVoteResponse(VoteResponse response)
    {
        LearnCommit(response.CommitIndex, response.CommitTerm);
        if (_role != RaftRole.Candidate)
            return;
        _tally.Record(response.From, response.Granted);
        SettleElection();
    }

    /// <summary>A voter that refuses its vote names an index that it knows to be committed. If that commits a configuration change, this
    /// member applies the change before it runs again. It may then no longer need the votes it lacked, for example that of a former leader
    /// that removed itself and has the longest log.</summary>
    private void LearnCommit(LogIndex index, Term term)
    {
        if (_role == RaftRole.Leader || index <= _commit || !_log.Matches(index, term))
            return;
        CommitTo(index);
        if (_role is RaftRole.Candidate or RaftRole.PreCandidate && HasUnappliedChange())
            BecomeFollower(_term);
    }

    /// <summary>A candidate leads only once its own vote is durable as well. Otherwise it could lead, crash, forget the term, win it again
    /// with the votes already granted, and write different entries at the same term and index.</summary>
    private void SettleElection()
    {
        if (_tally.Outcome == VoteOutcome.Won && _tally.HasGranted(_self))
            BecomeLeader();
        else if (_tally.Outcome == VoteOutcome.Lost)
            _role = RaftRole.Follower;
    }

    private void BecomeLeader()
    {
        _role = RaftRole.Leader;
        _leader = _self;
        _progress.Reset(_log.LastIndex.Next);
        _pendingChange = _log.LastIndex;
        _heartbeatDeadline = _now + NextHeartbeat();
        _checkQuorumDeadline = _now + _options.ElectionTimeoutMin;
        RestartDiskWatch();
        BeginRounds();
        _uncommittedBytes = 0;
        for (LogIndex index = _commit.Next; index <= _log.LastIndex; index = index.Next)
            _uncommittedBytes += _log[index].QuotaSize;
        AppendOwn(payload: null);
    }
}
