using Aurigraph.Units;

namespace Aurigraph.Consensus.Membership;

/// <summary>The members of a group and the rule by which its voters decide. Immutable.</summary>
/// <remarks>
/// <para>Purpose: answers every question about quorums. Voters count towards a quorum; learners only
/// receive the log (thesis, section 4.2.1).</para>
/// <para>Model: during a joint change (Raft paper, section 6; thesis, section 4.3) the incoming and the outgoing half must both agree to
/// every decision. A member is a node with one disk generation. A node whose disk was emptied gets a new one and is no longer the same
/// member, because it has forgotten its votes and acknowledgements.</para>
/// <para>Non-goals: it does not say which changes are legal; <see cref="ConfigurationChanger"/> does.</para>
/// </remarks>
public sealed class MemberConfiguration
{
    // Sorted. Disjoint from _allVoters.
    private readonly NodeId[] _learners;

    // Sorted. Each is a voter of the outgoing half only.
    private readonly NodeId[] _learnersNext;

    // Sorted. The voters of both halves, each once.
    private readonly NodeId[] _allVoters;

    // Sorted. _allVoters and _learners together.
    private readonly NodeId[] _members;

    // The disk generation of each of _members, in the same order.
    private readonly long[] _diskGenerations;

    /// <summary>Creates a configuration that is not joint.</summary>
    /// <param name="voters">The voters; at least one.</param>
    /// <param name="learners">The learners; null for none.</param>
    /// <param name="rule">The share of the voters that makes a quorum.</param>
    /// <param name="diskGenerations">The disk generation of each member; null if disk generations are not used.</param>
    /// <exception cref="ArgumentException">There is no voter, or a node occurs twice or is <see cref="NodeId.None"/>.</exception>
    public MemberConfiguration(
        IEnumerable<NodeId> voters,
        IEnumerable<NodeId>? learners = null,
        QuorumRule rule = QuorumRule.Majority,
        Func<NodeId, long>? diskGenerations = null)
        : this(voters, [], learners ?? [], [], autoLeave: false, rule, diskGenerations)
    {
        if (Voters.Count == 0)
            throw new ArgumentException("A configuration needs at least one voter.", nameof(voters));
    }

    private MemberConfiguration(
        IEnumerable<NodeId> voters, IEnumerable<NodeId> votersOutgoing, IEnumerable<NodeId> learners, IEnumerable<NodeId> learnersNext,
        bool autoLeave, QuorumRule rule, Func<NodeId, long>? diskGenerations)
    {
        ArgumentNullException.ThrowIfNull(voters);
        Incoming = new VoterSet(voters, rule);
        Outgoing = new VoterSet(votersOutgoing, rule);
        _learners = [.. learners.Order()];
        _learnersNext = [.. learnersNext.Order()];
        AutoLeave = autoLeave;
        _allVoters = Outgoing.Count == 0 ? [.. Incoming.Members] : [.. Incoming.Members.Union(Outgoing.Members).Order()];
        _members = [.. _allVoters.Union(_learners).Order()];
        _diskGenerations = [.. _members.Select(node => diskGenerations?.Invoke(node) ?? 0)];
        RequireEachOnce([.. Incoming.Members, .. _learners], nameof(voters));
        RequireEachOnce([.. Outgoing.Members, .. _learners], nameof(votersOutgoing));
        RequireEachOnce([.. Incoming.Members, .. _learnersNext], nameof(learnersNext));
        if (_learnersNext.FirstOrDefault(node => !Outgoing.Contains(node)) is { IsNone: false } stranger)
        {
            throw new ArgumentException(
                $"'{stranger}' cannot become a learner later: it is not a voter of the outgoing half.", nameof(learnersNext));
        }
    }

    /// <summary>The configuration of a member that does not know any yet: it has no voters, so nothing can be decided.</summary>
    public static MemberConfiguration Empty { get; } = new([], [], [], [], autoLeave: false, QuorumRule.Majority, diskGenerations: null);

    /// <summary>The voters. In a joint configuration: the voters of the incoming half.</summary>
    public VoterSet Incoming { get; }

    /// <summary>The voters of the outgoing half. Empty unless the configuration is joint.</summary>
    public VoterSet Outgoing { get; }

    /// <summary>The members of <see cref="Incoming"/>, ordered by name.</summary>
    public IReadOnlyList<NodeId> Voters => Incoming.Members;

    /// <summary>The members of <see cref="Outgoing"/>, ordered by name.</summary>
    public IReadOnlyList<NodeId> VotersOutgoing => Outgoing.Members;

    /// <summary>The voters of both halves, each once, ordered by name.</summary>
    public IReadOnlyList<NodeId> AllVoters => _allVoters;

    /// <summary>The learners, ordered by name.</summary>
    public IReadOnlyList<NodeId> Learners => _learners;

    /// <summary>Voters of the outgoing half that become learners when the joint configuration is left.</summary>
    public IReadOnlyList<NodeId> LearnersNext => _learnersNext;

    /// <summary>All voters and learners, each once, ordered by name.</summary>
    public IReadOnlyList<NodeId> Members => _members;

    /// <summary>The members whose disk generation is not 0, ordered by name.</summary>
    public IEnumerable<(NodeId Node, long Life)> DiskGenerations => _members.Zip(_diskGenerations).Where(m => m.Second != 0);

    /// <summary>Whether the leader leaves the joint configuration automatically once it is in effect.</summary>
    public bool AutoLeave { get; }

    /// <summary>The share of a half's voters that makes a quorum.</summary>
    public QuorumRule Rule => Incoming.Rule;

    /// <summary>Whether two halves must agree.</summary>
    public bool IsJoint => Outgoing.Count > 0;

    /// <summary>Whether there are no voters, as in <see cref="Empty"/>.</summary>
    public bool IsEmpty => _allVoters.Length == 0;

    /// <summary>A fingerprint: equal configurations have equal ones, in every process.</summary>
    public ulong TraceHash
    {
        get
        {
            ulong hash = StableHash.Mix(StableHash.Mix(StableHash.Empty, (long)Rule), AutoLeave ? 1L : 0L);
            foreach (IReadOnlyList<NodeId> nodes in new[] { Voters, VotersOutgoing, Learners, LearnersNext })
            {
                hash = StableHash.Mix(hash, nodes.Count);
                foreach (NodeId node in nodes)
                    hash = StableHash.Mix(hash, node.Key);
            }

            for (int i = 0; i < _diskGenerations.Length; i++)
            {
                if (_diskGenerations[i] != 0)
                    hash = StableHash.Mix(StableHash.Mix(hash, _members[i].Key), _diskGenerations[i]);
            }

            return hash;
        }
    }

    /// <summary>Creates a configuration from all its parts, for example from a snapshot.</summary>
    /// <param name="voters">The voters of the incoming half; at least one.</param>
    /// <param name="votersOutgoing">The voters of the outgoing half; empty if the configuration is not joint.</param>
    /// <param name="learners">The learners; none may vote in either half.</param>
    /// <param name="learnersNext">Voters of only the outgoing half that become learners.</param>
    /// <param name="autoLeave">Whether the leader leaves the joint configuration automatically.</param>
    /// <param name="rule">The share of a half's voters that makes a quorum.</param>
    /// <param name="diskGenerations">The disk generation of each member; null if disk generations are not used.</param>
    /// <exception cref="ArgumentException">There is no voter, a list names a node twice, or the lists contradict each other.</exception>
    public static MemberConfiguration Of(
        IEnumerable<NodeId> voters, IEnumerable<NodeId> votersOutgoing, IEnumerable<NodeId> learners, IEnumerable<NodeId> learnersNext,
        bool autoLeave, QuorumRule rule = QuorumRule.Majority, Func<NodeId, long>? diskGenerations = null)
    {
        var configuration = new MemberConfiguration(voters, votersOutgoing, learners, learnersNext, autoLeave, rule, diskGenerations);
        return configuration.Voters.Count > 0
            ? configuration
            : throw new ArgumentException("A configuration needs at least one voter.", nameof(voters));
    }

    /// <summary>Whether the node is a voter of either half.</summary>
    public bool IsVoter(NodeId node) => Array.BinarySearch(_allVoters, node) >= 0;

    /// <summary>Whether the node is a learner.</summary>
    public bool IsLearner(NodeId node) => Array.BinarySearch(_learners, node) >= 0;

    /// <summary>Whether the node is a voter or a learner.</summary>
    public bool Contains(NodeId node) => Array.BinarySearch(_members, node) >= 0;

    /// <summary>The disk generation with which a node is a member; 0 if disk generations are not
    /// used or the node is not a member.</summary>
    public long DiskGenerationOf(NodeId node) => Array.BinarySearch(_members, node) is var place and >= 0 ? _diskGenerations[place] : 0;

    /// <summary>Whether the node is a member with this disk generation.</summary>
    public bool Contains(NodeId node, long diskGeneration) =>
        Array.BinarySearch(_members, node) is var place and >= 0 && _diskGenerations[place] == diskGeneration;

    /// <summary>Whether these numbers of voters make a quorum in both halves.</summary>
    public bool IsQuorum(int incoming, int outgoing) => !IsEmpty && Incoming.IsQuorum(incoming) && Outgoing.IsQuorum(outgoing);

    /// <summary>The outcome of an election, given the outcome in each half. Both halves must grant; either can refuse.</summary>
    public VoteOutcome Decide(VoteOutcome incoming, VoteOutcome outgoing)
    {
        if (IsEmpty)
            return VoteOutcome.Pending;
        if (incoming == outgoing)
            return incoming;
        return incoming == VoteOutcome.Lost || outgoing == VoteOutcome.Lost ? VoteOutcome.Lost : VoteOutcome.Pending;
    }

    /// <summary>The highest index that a quorum of each half has reached; 0 without voters. Sorts the spans.</summary>
    /// <param name="incoming">The match index of each voter of the incoming half.</param>
    /// <param name="outgoing">The match index of each voter of the outgoing half.</param>
    public LogIndex CommittedIndex(Span<long> incoming, Span<long> outgoing) =>
        IsEmpty ? LogIndex.Zero : LogIndex.Min(Incoming.CommittedIndex(incoming), Outgoing.CommittedIndex(outgoing));

    /// <inheritdoc/>
    public override string ToString()
    {
        string outgoing = IsJoint ? $" and {string.Join(' ', VotersOutgoing)}{(AutoLeave ? ", left automatically" : "")}" : "";
        string next = _learnersNext.Length > 0 ? $"; next {string.Join(' ', _learnersNext)}" : "";
        string learners = _learners.Length > 0 ? $"; learners {string.Join(' ', _learners)}" : "";
        return $"voters {string.Join(' ', Voters)}{outgoing}{learners}{next}; {Rule}";
    }

    private static void RequireEachOnce(NodeId[] nodes, string parameter)
    {
        Array.Sort(nodes);
        for (int i = 0; i < nodes.Length; i++)
        {
            if (nodes[i].IsNone || (i > 0 && nodes[i] == nodes[i - 1]))
                throw new ArgumentException($"A member must be named, and only once; found '{nodes[i]}'.", parameter);
        }
    }
}
