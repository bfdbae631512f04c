namespace Aurigraph.Ordering.Proposals;

/// <summary>Why a proposal was rejected.</summary>
public enum ProposalRejection
{
    /// <summary>The receiver is not the leader.</summary>
    NotLeader,

    /// <summary>The leader has too many uncommitted bytes.</summary>
    UncommittedQuota,

    /// <summary>The leader did not get the body in time, neither from the origin nor from validators.</summary>
    BodyUnavailable,

    /// <summary>Too many references of this origin are waiting at the leader, or one of a newer incarnation is not applied yet.</summary>
    TooManyParked,

    /// <summary>A batch of a newer incarnation of the origin is applied.</summary>
    StaleIncarnation,

    /// <summary>The leader lacks earlier references of this origin. The rejection names the first missing one.</summary>
    Gap,
}
