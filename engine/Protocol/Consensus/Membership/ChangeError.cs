namespace Aurigraph.Consensus.Membership;

/// <summary>Why a configuration change is refused.</summary>
public enum ChangeError
{
    /// <summary>It is not refused.</summary>
    None,

    /// <summary>An earlier change is in the log and not applied yet.</summary>
    EarlierPending,

    /// <summary>The configuration is joint and must be left first.</summary>
    AlreadyJoint,

    /// <summary>There is no joint configuration to leave.</summary>
    NotJoint,

    /// <summary>The configuration has no voters, so there is no outgoing half.</summary>
    NoVotersYet,

    /// <summary>The change would leave no voters.</summary>
    NoVotersLeft,

    /// <summary>A single step would add or remove more than one voter. Quorums before and after it might not
    /// overlap (thesis, section 4.1).</summary>
    SeveralVotersAtOnce,

    /// <summary>The change gives a new disk generation to a node that votes in the outgoing half of the joint configuration. That
    /// half still counts on the old one.</summary>
    DiskGenerationOfOutgoingVoter,
}
