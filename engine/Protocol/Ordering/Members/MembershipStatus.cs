using Aurigraph.Units;

namespace Aurigraph.Ordering.Members;

/// <summary>The role of a validator in its cluster, as it sees it.</summary>
/// <param name="Kind">The role.</param>
/// <param name="Nodes">The nodes that are missing or lost their disks; may be empty.</param>
/// <param name="Quorum">The size of a quorum; 0 when unknown.</param>
/// <param name="Voters">The number of voters; 0 when unknown.</param>
public sealed record MembershipStatus(MembershipState Kind, IReadOnlyList<NodeId> Nodes, int Quorum = 0, int Voters = 0)
{
    /// <summary>Why the validator does not serve; null when it does.</summary>
    public string? Obstacle => Kind switch
    {
        MembershipState.Voter => null,
        MembershipState.Unfounded when Nodes.Count == 0 => "the cluster is being founded: all its initial voters have answered",
        MembershipState.Unfounded =>
            $"the cluster is not founded yet: waiting for {string.Join(", ", Nodes)}. A new cluster needs all its initial voters. " +
            "If the cluster has run before, start the other validators with the data folders that they have: the wait also ends when " +
            "one answers that already knows the cluster",
        MembershipState.Rejoining =>
            "this validator does not vote in its current disk generation: the leader adds it as a new member, " +
            "and it votes once it has caught up",
        MembershipState.QuorumLost =>
            $"too many voters lost their data ({string.Join(", ", Nodes)}): {Voters - Nodes.Count} of {Voters} still have theirs, " +
            $"and a quorum is {Quorum}. Entries that only the lost disks had confirmed are gone, so the cluster commits nothing more. " +
            "Restore the data folder of one of these validators as it was when it stopped, or else a backup of all nodes",
        _ => throw new InvariantException($"Unknown membership state: {Kind}."),
    };
}

/// <summary>The roles of a validator in its cluster.</summary>
public enum MembershipState
{
    /// <summary>It votes.</summary>
    Voter,

    /// <summary>It does not know the founders of the cluster yet.</summary>
    Unfounded,

    /// <summary>It is not a voter in its current disk generation.</summary>
    Rejoining,

    /// <summary>So many voters lost their disks that the others are not a quorum.</summary>
    QuorumLost,
}
