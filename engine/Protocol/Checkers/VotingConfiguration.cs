using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>The voters as the checkers see them. A quorum of them decides; during a joint change, a quorum of the old and of the new
/// voters (Raft paper, section 6).</summary>
public sealed class VotingConfiguration
{
    // Sorted. Never empty.
    private readonly NodeId[] _voters;

    // Sorted. Empty unless the configuration is joint.
    private readonly NodeId[] _outgoing;

    // The disk generation of each voter; null if all are 0.
    private readonly Func<NodeId, long>? _diskGenerations;

    /// <summary>Creates a configuration.</summary>
    /// <param name="voters">The voters; at least one.</param>
    /// <param name="rule">The share of the voters that makes a quorum.</param>
    /// <param name="outgoing">The old voters during a joint change; otherwise empty or null.</param>
    /// <param name="diskGenerations">The disk generation of each voter; null if all are 0.</param>
    /// <exception cref="ArgumentException">There is no voter.</exception>
    public VotingConfiguration(
        IEnumerable<NodeId> voters, QuorumRule rule, IEnumerable<NodeId>? outgoing = null, Func<NodeId, long>? diskGenerations = null)
    {
        ArgumentNullException.ThrowIfNull(voters);
        _voters = [.. voters.Order()];
        _outgoing = [.. (outgoing ?? []).Order()];
        Rule = rule;
        _diskGenerations = diskGenerations;
        if (_voters.Length == 0)
            throw new ArgumentException("A configuration needs at least one voter.", nameof(voters));
    }

    /// <summary>The voters, ordered by name. During a joint change: the new ones.</summary>
    public IReadOnlyList<NodeId> Voters => _voters;

    /// <summary>The old voters during a joint change, ordered by name; otherwise empty.</summary>
    public IReadOnlyList<NodeId> Outgoing => _outgoing;

    /// <summary>The share of the voters that makes a quorum.</summary>
    public QuorumRule Rule { get; }

    /// <summary>The disk generation with which a node votes.</summary>
    public long DiskGenerationOf(NodeId voter) => _diskGenerations?.Invoke(voter) ?? 0;

    /// <summary>Whether old and new voters must agree.</summary>
    public bool IsJoint => _outgoing.Length > 0;

    /// <summary>The first validators of a deployment as voters.</summary>
    public static VotingConfiguration Of(int voters, QuorumRule rule) => new(Enumerable.Range(1, voters).Select(NodeId.Validator), rule);

    /// <summary>Whether the nodes that meet a condition make a quorum, during a joint change of both sets.</summary>
    public bool IsQuorum(Func<NodeId, bool> holds) => IsQuorumOf(_voters, holds) && (!IsJoint || IsQuorumOf(_outgoing, holds));

    /// <summary>The number of voters that meet a condition, and the number of all voters.</summary>
    public (int Holders, int Voters) Count(Func<NodeId, bool> holds)
    {
        NodeId[] all = [.. _voters.Union(_outgoing)];
        return (all.Count(holds), all.Length);
    }

    /// <summary>Whether every quorum of this configuration shares a node with every quorum of another. The two can
    /// then never decide independently.</summary>
    public bool Overlaps(VotingConfiguration other)
    {
        ArgumentNullException.ThrowIfNull(other);
        foreach (NodeId[] own in Sets())
        {
            foreach (NodeId[] others in other.Sets())
            {
                if (AlwaysMeet(own, Rule.Size(own.Length), others, other.Rule.Size(others.Length)))
                    return true;
            }
        }
        return false;
    }

    /// <summary>Whether another configuration may follow this one. Their quorums must overlap. A joint configuration must have these voters
    /// as its old ones. From a joint configuration, the next one has either its new or its old voters.</summary>
    public bool CanChangeTo(VotingConfiguration next)
    {
        ArgumentNullException.ThrowIfNull(next);
        if (Rule != next.Rule || !Overlaps(next))
            return false;
        if (IsJoint)
        {
            return next.IsJoint
                ? Same(_voters, next._voters) && Same(_outgoing, next._outgoing)
                : Same(_voters, next._voters) || Same(_outgoing, next._voters);
        }
        return !next.IsJoint || Same(_voters, next._outgoing);
    }

    /// <summary>Whether another configuration has the same voters and rule.</summary>
    public bool Matches(VotingConfiguration other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Rule == other.Rule && Same(_voters, other._voters) && Same(_outgoing, other._outgoing);
    }

    /// <inheritdoc/>
    public override string ToString() => IsJoint
        ? $"{{{string.Join(' ', _voters)}}} with {{{string.Join(' ', _outgoing)}}}"
        : $"{{{string.Join(' ', _voters)}}}";

    private static bool Same(NodeId[] a, NodeId[] b) => a.AsSpan().SequenceEqual(b);

    private bool IsQuorumOf(NodeId[] set, Func<NodeId, bool> holds)
    {
        int holders = 0;
        foreach (NodeId node in set)
        {
            if (holds(node))
                holders++;
        }
        return holders >= Rule.Size(set.Length);
    }

    /// <summary>Whether any quorum of one set shares a node with any quorum of the other. To avoid each other, both quorums first take
    /// nodes that the other set lacks, and then common ones. They must meet if they need more common nodes than there are.</summary>
    private static bool AlwaysMeet(NodeId[] a, int quorumOfA, NodeId[] b, int quorumOfB)
    {
        int common = a.Intersect(b).Count();
        int fromA = Math.Max(0, quorumOfA - (a.Length - common));
        int fromB = Math.Max(0, quorumOfB - (b.Length - common));
        return fromA + fromB > common;
    }

    private IEnumerable<NodeId[]> Sets() => IsJoint ? [_voters, _outgoing] : [_voters];
}
