using Aurigraph.Units;

namespace Aurigraph.Consensus.Membership;

/// <summary>Counts the votes of one election. Only the first answer of each voter counts.</summary>
internal sealed class VoteTally
{
    // Decides who votes and what makes a quorum.
    private MemberConfiguration _configuration;

    // For each of _configuration.AllVoters, in the same order: whether it granted its vote; null until it answers.
    private bool?[] _votes;

    // The answers in _votes from voters of the incoming half.
    private HalfCount _incoming;

    // The answers in _votes from voters of the outgoing half.
    private HalfCount _outgoing;

    public VoteTally(MemberConfiguration configuration)
    {
        _configuration = configuration;
        _votes = new bool?[configuration.AllVoters.Count];
    }

    /// <summary>The outcome, given the votes so far.</summary>
    public VoteOutcome Outcome => _configuration.Decide(
        _configuration.Incoming.Decide(_incoming.Granted, _incoming.Rejected),
        _configuration.Outgoing.Decide(_outgoing.Granted, _outgoing.Rejected));

    /// <summary>Starts a new election.</summary>
    public void Clear()
    {
        Array.Clear(_votes);
        _incoming = default;
        _outgoing = default;
    }

    /// <summary>Adopts a new configuration. Votes of members that remain voters, with the same disk generation, still count.</summary>
    public void Reconfigure(MemberConfiguration configuration)
    {
        (IReadOnlyList<NodeId>? before, bool?[]? votes) = (_configuration.AllVoters, _votes);
        long[] diskGenerations = [.. before.Select(_configuration.DiskGenerationOf)];
        _configuration = configuration;
        _votes = new bool?[configuration.AllVoters.Count];
        _incoming = default;
        _outgoing = default;
        for (int i = 0; i < votes.Length; i++)
        {
            if (votes[i] is { } granted && diskGenerations[i] == configuration.DiskGenerationOf(before[i]))
                Record(before[i], granted);
        }
    }

    /// <summary>Whether the node granted its vote.</summary>
    public bool HasGranted(NodeId voter) => PositionOf(voter) is var position and >= 0 && _votes[position] == true;

    /// <summary>Records a vote. Repeated votes and votes of non-voters are ignored.</summary>
    public void Record(NodeId voter, bool granted)
    {
        int position = PositionOf(voter);
        if (position < 0 || _votes[position] is not null)
            return;
        _votes[position] = granted;
        if (_configuration.Incoming.Contains(voter))
            _incoming = _incoming.With(granted);
        if (_configuration.Outgoing.Contains(voter))
            _outgoing = _outgoing.With(granted);
    }

    private int PositionOf(NodeId voter)
    {
        for (int i = 0; i < _votes.Length; i++)
        {
            if (_configuration.AllVoters[i] == voter)
                return i;
        }

        return -1;
    }

    private readonly record struct HalfCount(int Granted, int Rejected)
    {
        public HalfCount With(bool granted) => granted ? this with { Granted = Granted + 1 } : this with { Rejected = Rejected + 1 };
    }
}
