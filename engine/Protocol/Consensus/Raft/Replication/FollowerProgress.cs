using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Replication;

/// <summary>A leader's view of one other member, for inspection.</summary>
/// <param name="Node">The member.</param>
/// <param name="IsLearner">Whether it is a learner.</param>
/// <param name="State">How the leader sends to it.</param>
/// <param name="Match">Its disk holds all of the leader's entries up to here.</param>
/// <param name="Next">The index of the next entry to send.</param>
/// <param name="InflightAppends">The number of unanswered appends.</param>
/// <param name="InflightBytes">The bytes in them.</param>
/// <param name="IsWindowFull">Whether the limit on unanswered appends is reached.</param>
/// <param name="IsPaused">Whether no appends are sent for now: a probe is unanswered, the window is full, a snapshot is on its
/// way, or the transport has no room.</param>
/// <param name="IsActive">Whether it was heard since the last quorum check.</param>
/// <param name="PendingSnapshot">In <see cref="ProgressState.Snapshot"/>: the last index of the snapshot on its way; otherwise 0.</param>
public readonly record struct FollowerProgress(
    NodeId Node,
    bool IsLearner,
    ProgressState State,
    LogIndex Match,
    LogIndex Next,
    int InflightAppends,
    long InflightBytes,
    bool IsWindowFull,
    bool IsPaused,
    bool IsActive,
    LogIndex PendingSnapshot);
