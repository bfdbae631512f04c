using Aurigraph.Units;

namespace Aurigraph.Consensus.Membership;

/// <summary>The voters of one half of a configuration and their quorum rule.</summary>
/// <remarks>A half without voters agrees to everything: it wins every vote and has reached every index. A configuration that is not joint
/// therefore works like a joint one with an empty outgoing half.</remarks>
public sealed class VoterSet
{
    // Sorted.
    private readonly NodeId[] _members;

    internal VoterSet(IEnumerable<NodeId> members, QuorumRule rule)
    {
        _members = [.. members.Order()];
        Rule = rule;
        QuorumSize = rule.Size(_members.Length);
    }

    /// <summary>The voters, ordered by name.</summary>
    public IReadOnlyList<NodeId> Members => _members;

    /// <summary>The number of voters.</summary>
    public int Count => _members.Length;

    /// <summary>The share of the voters that makes a quorum.</summary>
    public QuorumRule Rule { get; }

    /// <summary>The number of voters that makes a quorum; 0 without voters.</summary>
    public int QuorumSize { get; }

    /// <summary>Whether the node is one of the voters.</summary>
    public bool Contains(NodeId node) => Array.BinarySearch(_members, node) >= 0;

    /// <summary>Whether this number of voters makes a quorum.</summary>
    public bool IsQuorum(int voters) => voters >= QuorumSize;

    /// <summary>The outcome of a vote. It is lost as soon as the voters that have not refused cannot make a quorum.</summary>
    public VoteOutcome Decide(int granted, int rejected)
    {
        if (IsQuorum(granted))
            return VoteOutcome.Won;
        return _members.Length - rejected < QuorumSize ? VoteOutcome.Lost : VoteOutcome.Pending;
    }

    /// <summary>The highest index that a quorum has reached: the match index at the position of the quorum's size, in descending order
    /// (Raft paper, figure 2, "exists an N"). Sorts <paramref name="matches"/>, which has one index per voter.</summary>
    /// <exception cref="InvariantException">The number of match indices differs from the number of voters.</exception>
    public LogIndex CommittedIndex(Span<long> matches)
    {
        if (matches.Length != _members.Length)
            throw new InvariantException($"Got {matches.Length} match indices for {_members.Length} voters.");
        if (matches.IsEmpty)
            return new LogIndex(long.MaxValue);
        for (int i = 1; i < matches.Length; i++)
        {
            long value = matches[i];
            int slot = i;
            for (; slot > 0 && matches[slot - 1] < value; slot--)
                matches[slot] = matches[slot - 1];
            matches[slot] = value;
        }

        return new LogIndex(matches[QuorumSize - 1]);
    }

    /// <inheritdoc/>
    public override string ToString() => $"({string.Join(' ', _members)})";
}
