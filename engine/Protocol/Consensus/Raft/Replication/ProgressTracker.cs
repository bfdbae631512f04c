using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Replication;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Replication;

/// <summary>A leader's view of all other members, and the questions about quorums that need all of them.</summary>
internal sealed class ProgressTracker
{
    // The leader itself; never among _followers.
    private readonly NodeId _self;

    // The limits of each member's window.
    private readonly int _maxInflightAppends;
    private readonly long _maxInflightBytes;

    // The configuration that all fields below are derived from.
    private MemberConfiguration _configuration;

    // All other members, learners included, sorted by name.
    private Progress[] _followers;

    // For each voter of the incoming half, in order, its element of _followers; null for the leader itself.
    private Progress?[] _incoming = [];

    // The same for the outgoing half.
    private Progress?[] _outgoing = [];

    // Scratch space for quorum calculations, one value per element of _incoming. Valid only during a call.
    private long[] _incomingMatches = [];

    // The same for _outgoing.
    private long[] _outgoingMatches = [];

    /// <summary>Tracks all members except <paramref name="self"/>, which need not be one.</summary>
    public ProgressTracker(NodeId self, MemberConfiguration configuration, int maxInflightAppends, long maxInflightBytes)
    {
        _self = self;
        _maxInflightAppends = maxInflightAppends;
        _maxInflightBytes = maxInflightBytes;
        _configuration = configuration;
        _followers = [.. configuration.Members.Where(node => node != self).Select(node => Create(node, configuration))];
        FindVoters();
    }

    /// <summary>All other members, learners included, ordered by name.</summary>
    public ReadOnlySpan<Progress> Followers => _followers;

    /// <summary>The progress of a node, or null if it is not another member.</summary>
    public Progress? Find(NodeId node)
    {
        int low = 0;
        int high = _followers.Length - 1;
        while (low <= high)
        {
            int middle = (low + high) / 2;
            int order = _followers[middle].Node.CompareTo(node);
            if (order == 0)
                return _followers[middle];
            if (order < 0)
                low = middle + 1;
            else
                high = middle - 1;
        }

        return null;
    }

    /// <summary>Starts a new leader's term.</summary>
    public void Reset(LogIndex next)
    {
        foreach (Progress follower in _followers)
            follower.Reset(next);
    }

    /// <summary>Adopts a new configuration. Members that stay, with the same disk generation, keep their progress. A new one counts as just
    /// heard, so that it has time to answer, and is first probed at the end of the log.</summary>
    public void Reconfigure(MemberConfiguration configuration, LogIndex last)
    {
        var followers = new List<Progress>(configuration.Members.Count);
        foreach (NodeId node in configuration.Members)
        {
            if (node == _self)
                continue;
            if (Find(node) is { } known && _configuration.DiskGenerationOf(node) == configuration.DiskGenerationOf(node))
            {
                known.IsLearner = configuration.IsLearner(node);
                followers.Add(known);
                continue;
            }

            Progress added = Create(node, configuration);
            added.Reset(LogIndex.Max(last, LogIndex.Zero.Next));
            added.IsActive = true;
            followers.Add(added);
        }

        _configuration = configuration;
        _followers = [.. followers];
        FindVoters();
    }

    /// <summary>The highest index that is durable on a quorum of the voters, given the leader's own durable index.</summary>
    public LogIndex CommittedIndex(LogIndex ownDurable)
    {
        Matches(_incoming, _incomingMatches, ownDurable);
        Matches(_outgoing, _outgoingMatches, ownDurable);
        return _configuration.CommittedIndex(_incomingMatches, _outgoingMatches);
    }

    /// <summary>The latest round of heartbeats that a quorum answered. The leader itself counts as
    /// having answered its latest round.</summary>
    public long CommittedRound(long ownRound)
    {
        Rounds(_incoming, _incomingMatches, ownRound);
        Rounds(_outgoing, _outgoingMatches, ownRound);
        return _configuration.CommittedIndex(_incomingMatches, _outgoingMatches).Value;
    }

    /// <summary>Whether a quorum, including the leader, was heard since the last call.</summary>
    public bool TakeQuorumActivity()
    {
        bool isQuorum = _configuration.IsQuorum(Active(_incoming), Active(_outgoing));
        foreach (Progress follower in _followers)
            follower.IsActive = false;
        return isQuorum;
    }

    private static void Matches(Progress?[] voters, long[] matches, LogIndex ownDurable)
    {
        for (int i = 0; i < voters.Length; i++)
            matches[i] = (voters[i]?.Match ?? ownDurable).Value;
    }

    private static void Rounds(Progress?[] voters, long[] rounds, long ownRound)
    {
        for (int i = 0; i < voters.Length; i++)
            rounds[i] = voters[i]?.AnsweredRound ?? ownRound;
    }

    private static int Active(Progress?[] voters)
    {
        int active = 0;
        foreach (Progress? voter in voters)
        {
            if (voter is null || voter.IsActive)
                active++;
        }

        return active;
    }

    private Progress Create(NodeId node, MemberConfiguration configuration) =>
        new(node, configuration.IsLearner(node), new InflightWindow(_maxInflightAppends, _maxInflightBytes));

    private void FindVoters()
    {
        _incoming = [.. _configuration.Voters.Select(Find)];
        _outgoing = [.. _configuration.VotersOutgoing.Select(Find)];
        _incomingMatches = new long[_incoming.Length];
        _outgoingMatches = new long[_outgoing.Length];
    }
}
