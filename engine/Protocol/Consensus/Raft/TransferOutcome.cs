namespace Aurigraph.Consensus.Raft;

/// <summary>The outcome of a request to transfer leadership.</summary>
public enum TransferOutcome
{
    /// <summary>The transfer has started. It ends with a new leader, or after an election time-out with the old one.</summary>
    Started,

    /// <summary>A transfer to this member is already under way.</summary>
    UnderWay,

    /// <summary>This member does not lead.</summary>
    NotLeader,

    /// <summary>The named member already leads.</summary>
    LeadsAlready,

    /// <summary>The named node is not a voter.</summary>
    NotVoter,
}
