namespace Aurigraph.Consensus.Membership;

/// <summary>What a step of a configuration change does to a node.</summary>
public enum MemberChangeKind
{
    /// <summary>Makes the node a voter, whether it is new or a learner.</summary>
    AddVoter,

    /// <summary>Makes the node a learner, whether it is new or a voter.</summary>
    AddLearner,

    /// <summary>Removes the node from the members.</summary>
    Remove,

    /// <summary>Leaves the configuration as it is. Orders a change of something else about the member.</summary>
    Update,
}
