using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Raft.Durability;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <summary>One member of a Raft group as a pure state machine: it takes inputs, and <see cref="Drain"/> returns
/// what to send, write and apply.</summary>
/// <remarks>
/// <para>Purpose: keeps a replicated log by Raft (Ongaro and Ousterhout, 2014; Ongaro's thesis, 2014), with joint consensus, leadership
/// transfer, linearizable reads and snapshots. Three additions serve large batches: appends are pipelined within a limit on their number
/// and bytes, disk writes run in parallel with messages, and uncommitted bytes are limited.</para>
/// <para>Model: the core has no clock, disk, network, thread or randomness; the caller supplies them. One instance serves from one start of
/// the node to its end. The next start creates a new instance from the disk.</para>
/// <para>Contract: the caller passes one input at a time, and passes time with <see cref="Advance"/> before any other input. After one or
/// more inputs it calls <see cref="Drain"/> once and carries out the output. Writes become durable in order and are reported in order.
/// Messages may be lost, duplicated or reordered, but not altered.</para>
/// <para>Non-goals: it does not tolerate members that lie, and it does not interpret what entries order.</para>
/// <para>Invariant: first index - 1 &lt;= applied &lt;= handed out &lt;= commit &lt;= last index. The durable index may lie
/// on either side of the commit index.</para>
/// <para>Files: Elections; Following, the follower's side of replication; Replication, the leader's side; Commit; Proposals; Membership;
/// DiskGenerations; Transfer; Reads; Snapshots; Time; Messages, which dispatches them; Output.</para>
/// </remarks>
public sealed partial class HyperRaft : IOrderingCore
{
    // Validated when the member starts.
    private readonly CoreOptions _options;

    // This member's name. It need not be in the configuration.
    private readonly NodeId _self;

    // The log in memory, durable or not. Entries up to _commit are never truncated.
    private readonly ReplicatedLog _log;

    // How much of _log, _term and _votedFor the disk was given, and how much it has confirmed.
    private readonly DurabilityTracker _durability;

    // Holds every other member of _configuration in every role. What it knows of their logs is valid only on a leader.
    private readonly ProgressTracker _progress;

    // The answers to the pre-vote or election under way; cleared before each.
    private readonly VoteTally _tally;

    // The members as of _applied. Changes only when a configuration change is applied or a snapshot is restored.
    private MemberConfiguration _configuration;

    // The latest term seen. Never decreases. Not below the term of any entry in the log.
    private Term _term;

    // The vote in _term, or none. Once set, it changes only with the term. A granted vote is sent only once durable.
    private NodeId _votedFor;

    // Leader only after a quorum granted its votes in _term and this member's own vote is durable.
    private RaftRole _role;

    // This member's disk generation. Peers count its responses only if their configuration names it.
    private long _diskGeneration;

    // The leader of _term, or none if it is unknown. Equal to _self exactly while _role is Leader.
    private NodeId _leader;

    // The highest index known to be committed. Never decreases, and never exceeds the end of the log.
    private LogIndex _commit;

    /// <summary>Starts a member from the content of its disk.</summary>
    /// <exception cref="ArgumentException">An option is out of range; the message names it.</exception>
    /// <exception cref="InvariantException">The restored state contradicts itself: the log has gaps, holds a term above the restored one,
    /// or ends before the commit index. Or an entry fails its checksum.</exception>
    public HyperRaft(CoreOptions options, RestoredState restored)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(restored);
        options.Validate();
        _options = options;
        _self = options.Self;
        _diskGeneration = options.DiskGeneration;
        SnapshotMark? state = restored.State ?? restored.LogBegin;
        _configuration = state?.Configuration ?? options.Configuration;
        _log = restored.OpenLog(_self);
        HardState kept = restored.StateOf<HardState>(_self) ?? HardState.None;
        (_term, _votedFor, _commit) = kept;
        _durability = new DurabilityTracker(kept, _log.LastIndex);
        _applied = state?.Index ?? LogIndex.Zero;
        if ((_log.Count > 0 && _log.LastTerm > _term) || _commit > _log.LastIndex || _applied < _log.BaseIndex)
        {
            throw InvariantBroken(
                $"the restored log ({_log.FirstIndex} to {_log.LastTerm}/{_log.LastIndex}) contradicts {kept} " +
                $"with {_applied} applied");
        }

        _commit = LogIndex.Max(_commit, _log.BaseIndex);
        _returnedCommit = _applied;
        _configurationIndex = _applied;
        if (state is not null)
            CommitApplied(state);
        _progress = new ProgressTracker(_self, _configuration, options.MaxInflightAppends, options.MaxInflightBytes);
        _tally = new VoteTally(_configuration);
        _ignoresCandidatesUntil = options.LeaseReads && _term > Term.Zero ? options.ElectionTimeoutMin : Duration.Zero;
        RestartElectionTimer();
    }

    /// <summary>The role in the current term.</summary>
    public RaftRole Role => _role;

    /// <inheritdoc/>
    public bool IsLeading => _role == RaftRole.Leader;

    /// <inheritdoc/>
    public bool CanChangeMembers => true;

    /// <summary>The latest term that this member has seen.</summary>
    public Term Term => _term;

    /// <summary>The leader of the current term, or <see cref="NodeId.None"/> if it is unknown.</summary>
    public NodeId Leader => _leader;

    /// <summary>The candidate that has this member's vote in the current term, or <see cref="NodeId.None"/>.
    /// The vote may not be durable yet.</summary>
    public NodeId VotedFor => _votedFor;

    /// <summary>The members as of <see cref="AppliedIndex"/>.</summary>
    public MemberConfiguration Configuration => _configuration;

    /// <summary>The disk generation of this member.</summary>
    public long DiskGeneration => _diskGeneration;

    /// <summary>The highest index known to be committed.</summary>
    public LogIndex CommitIndex => _commit;

    /// <summary>The index of the first entry in the log, or of the next entry if the log is empty.
    /// Earlier entries were compacted.</summary>
    public LogIndex FirstIndex => _log.FirstIndex;

    /// <summary>The index of the last entry, durable or not.</summary>
    public LogIndex LastIndex => _log.LastIndex;

    /// <summary>Up to this index, this member's disk holds the same entries as its memory.</summary>
    public LogIndex DurableIndex => _durability.DurableIndex;

    /// <summary>The highest index that the caller reported as applied.</summary>
    public LogIndex AppliedIndex => _applied;

    /// <summary>Messages from peers that were ignored because the sender is not a member or the content violates the protocol.</summary>
    public long IgnoredMessages { get; private set; }

    /// <summary>Responses from peers that were ignored because the configuration names the sender with another disk generation.</summary>
    public long DiskGenerationMismatches { get; private set; }

    /// <summary>The entry at an index from <see cref="FirstIndex"/> to <see cref="LastIndex"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The log does not hold the index.</exception>
    public LogEntry Entry(LogIndex index) => _log.Contains(index)
        ? _log[index]
        : throw new ArgumentOutOfRangeException(nameof(index), index, $"The log holds {_log.FirstIndex} to {_log.LastIndex}.");

    /// <summary>The term at an index, from one before <see cref="FirstIndex"/> to <see cref="LastIndex"/>. The first of these is the last
    /// compacted entry, or index 0 with term 0.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The index is outside this range.</exception>
    public Term TermAt(LogIndex index) => _log.HasTerm(index)
        ? _log.TermAt(index)
        : throw new ArgumentOutOfRangeException(nameof(index), index, $"The log holds {_log.FirstIndex} to {_log.LastIndex}.");

    /// <summary>On a leader: its view of every other member, ordered by name. Otherwise empty. Allocates; for inspection only.</summary>
    public IReadOnlyList<FollowerProgress> Followers
    {
        get
        {
            if (_role != RaftRole.Leader)
                return [];
            var views = new FollowerProgress[_progress.Followers.Length];
            for (int i = 0; i < views.Length; i++)
                views[i] = _progress.Followers[i].View;
            return views;
        }
    }

    /// <summary>On a leader: its view of one other member. Null if this member does not lead or the node is not another member.</summary>
    public FollowerProgress? ProgressOf(NodeId node) => _role == RaftRole.Leader ? _progress.Find(node)?.View : null;

    /// <inheritdoc/>
    public override string ToString() =>
        $"{_self} {_role} term {_term} voted {_votedFor} leader {_leader} log {_log.FirstIndex} to {_log.LastTerm}/{_log.LastIndex} " +
        $"durable {_durability.DurableIndex} commit {_commit} applied {_applied}";

    /// <summary>Applied entries are committed, even if the log does not show it. A log that lacks the last of
    /// them is useless and is replaced.</summary>
    private void CommitApplied(SnapshotMark state)
    {
        if (!_log.Matches(state.Index, state.Term))
        {
            _durability.Replaced(state, LogIndex.Min(_commit, state.Index));
            _log.ResetTo(state.Index, state.Term);
        }

        _commit = LogIndex.Max(_commit, state.Index);
    }

    /// <summary>Whether the configuration names this member as a voter with its disk generation.</summary>
    private bool IsVoter => _configuration.IsVoter(_self) && _configuration.DiskGenerationOf(_self) == _diskGeneration;

    private InvariantException InvariantBroken(string what) => new($"Consensus invariant broken: {what}. State: {this}.");
}
