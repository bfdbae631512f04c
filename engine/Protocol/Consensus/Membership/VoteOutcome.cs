namespace Aurigraph.Consensus.Membership;

/// <summary>The outcome of an election, given the votes so far.</summary>
public enum VoteOutcome
{
    /// <summary>The election is neither won nor lost yet.</summary>
    Pending,

    /// <summary>A quorum granted its votes.</summary>
    Won,

    /// <summary>So many voters refused that the others cannot make a quorum.</summary>
    Lost,
}
