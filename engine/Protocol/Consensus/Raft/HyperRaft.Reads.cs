using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Consensus.Reads;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Linearizable reads without log entries (thesis, section 6.4). The leader answers with its commit index at the
/// time of the request. First it must know that it still leads: either a quorum answers a round of heartbeats that began
/// after the request, or a lease holds.</content>
public sealed partial class HyperRaft
{
    // Reads that this leader has not answered yet, oldest first; at most MaxPendingReads. Empty in other roles.
    private readonly List<PendingRead> _pendingReads = [];

    // When each round of heartbeats began that no quorum has answered, oldest first. Used only with lease reads. Rounds older than
    // ElectionTimeoutMin are dropped, because they cannot extend the lease.
    [KeptAtRest(8)]
    private readonly Queue<(long Round, Duration SentAt)> _rounds = new();

    // Answers to this member's own reads, for the next Drain.
    private List<ReadResult> _reads = [];

    // The latest round of heartbeats in this term; 0 before the first. Only rises while this member leads.
    private long _round;

    // The latest round that a quorum answered. Not above _round.
    private long _answeredRound;

    // Before this time no other member can be elected, unless _leaseIsBroken. 0 without lease reads.
    private Duration _leaseEnd;

    // Set once this leader has told a successor to run, which may win at any time. Stays set for the rest of the term.
    private bool _leaseIsBroken;

    /// <summary>Asks up to which index the state machine must have applied the log before it may answer a read. The answer comes with a
    /// later output. None comes if leadership or a message is lost, so the caller asks again after a time-out.</summary>
    /// <param name="read">The caller's ID for the read, returned with the answer.</param>
    public ReadOutcome Read(long read)
    {
        if (_role == RaftRole.Leader)
            return Enqueue(read, _self) ? ReadOutcome.Accepted : ReadOutcome.TooManyReads;
        if (_leader.IsNone)
            return ReadOutcome.NoLeader;
        _messages.Add(new ReadIndexRequest(_self, _leader, _term, read));
        return ReadOutcome.Accepted;
    }

    private void HandleReadIndex(ReadIndexRequest request)
    {
        if (_role == RaftRole.Leader)
            Enqueue(request.Read, request.From);
    }

    private void HandleReadIndexResponse(ReadIndexResponse response)
    {
        if (_leader == response.From)
            _reads.Add(new ReadResult(response.Read, response.Index));
    }

    private bool Enqueue(long read, NodeId from)
    {
        if (_pendingReads.Count >= _options.MaxPendingReads)
            return false;
        _pendingReads.Add(new PendingRead(read, from));
        return true;
    }

    /// <summary>Whether the leader has committed an entry of its own term. Before that it does not know everything that earlier leaders
    /// committed (thesis, section 6.4, step 1).</summary>
    private bool HasCommittedInTerm => _log.HasTerm(_commit) && _log.TermAt(_commit) == _term;

    private bool HoldsLease => _options.LeaseReads && !_leaseIsBroken && _now < _leaseEnd;

    /// <summary>Assigns an index to the reads that arrived since the last drain, and starts a round of heartbeats
    /// for them unless a lease holds.</summary>
    private void AssignReadIndices()
    {
        if (_pendingReads.Count == 0 || !HasCommittedInTerm)
            return;
        // While a lease holds, the last answered round is proof enough.
        bool holdsLease = HoldsLease;
        long round = holdsLease ? _answeredRound : _round + 1;
        bool isNew = false;
        foreach (PendingRead read in _pendingReads)
        {
            if (read.Round > 0)
                continue;
            read.Index = _commit;
            read.Round = round;
            isNew = true;
        }

        if (isNew && !holdsLease)
            BeginRound();
        CompleteReads();
    }

    private void CompleteReads()
    {
        int kept = 0;
        for (int i = 0; i < _pendingReads.Count; i++)
        {
            PendingRead read = _pendingReads[i];
            if (read.Round == 0 || read.Round > _answeredRound)
                _pendingReads[kept++] = read;
            else if (read.From == _self)
                _reads.Add(new ReadResult(read.Read, read.Index));
            else
                _messages.Add(new ReadIndexResponse(_self, read.From, _term, read.Read, read.Index));
        }

        _pendingReads.RemoveRange(kept, _pendingReads.Count - kept);
    }

    /// <summary>Sends a new round of heartbeats to every member. Those that answer it still followed this leader when it began.</summary>
    private void BeginRound()
    {
        _round++;
        if (_options.LeaseReads)
        {
            _rounds.Enqueue((_round, _now));
            while (_rounds.Peek().SentAt + _options.ElectionTimeoutMin < _now)
                _rounds.Dequeue();
        }

        foreach (Progress follower in _progress.Followers)
            SendHeartbeat(follower);
        CompleteRound();
    }

    /// <summary>Answers the reads that waited for a round once a quorum has answered it, and extends the lease. The lease counts from the
    /// start of the round. Voters that heard the round ignore candidates for the minimum election time-out by their own clocks, so the
    /// lease is shorter by as much as clocks may differ.</summary>
    private void CompleteRound()
    {
        long reached = _progress.CommittedRound(_round);
        if (reached <= _answeredRound)
            return;
        _answeredRound = reached;
        while (_rounds.TryPeek(out (long Round, Duration SentAt) round) && round.Round <= reached)
        {
            _rounds.Dequeue();
            _leaseEnd = round.SentAt + _options.Lease;
        }

        CompleteReads();
    }

    private void BeginRounds()
    {
        _round = 0;
        _answeredRound = 0;
        _rounds.Clear();
        _leaseEnd = Duration.Zero;
        _leaseIsBroken = false;
    }

    private void DropReads()
    {
        _pendingReads.Clear();
        _rounds.Clear();
    }

    private sealed class PendingRead(long read, NodeId from)
    {
        /// <summary>The ID given by the member that asked.</summary>
        public long Read { get; } = read;

        /// <summary>The member that asked, possibly the leader itself.</summary>
        public NodeId From { get; } = from;

        /// <summary>The commit index when the read was assigned to a round. Unused while <see cref="Round"/> is 0.</summary>
        public LogIndex Index { get; set; }

        /// <summary>The round that a quorum must answer first; 0 until one is assigned.</summary>
        public long Round { get; set; }
    }
}
