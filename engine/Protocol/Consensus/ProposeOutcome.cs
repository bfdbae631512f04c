namespace Aurigraph.Consensus;

/// <summary>The outcome of a proposal.</summary>
public enum ProposeOutcome
{
    /// <summary>The entry is in this leader's log. It is not committed yet.</summary>
    Accepted,

    /// <summary>This member does not lead. Propose to the leader named in the result.</summary>
    NotLeader,

    /// <summary>The leader holds too many uncommitted bytes. Propose again after some were committed.</summary>
    UncommittedQuotaExceeded,

    /// <summary>This leader is transferring its leadership. Propose to the next leader, or here if the transfer fails.</summary>
    TransferUnderWay,

    /// <summary>This leader is no longer a member. Propose to the next leader.</summary>
    NotMember,

    /// <summary>An earlier configuration change is not applied yet. Propose again when it is.</summary>
    ChangePending,

    /// <summary>The configuration is joint. The only possible change is to leave it.</summary>
    JointConfiguration,

    /// <summary>The configuration is not joint, so there is nothing to leave.</summary>
    NotJoint,

    /// <summary>The change is impossible with the current members, for example because it removes the last voter.</summary>
    IllegalChange,

    /// <summary>A node that would become a voter lacks too much of the log. Add it as a learner, and
    /// propose again once it has caught up.</summary>
    LearnerLags,
}
