namespace Aurigraph.Consensus.Raft.Replication;

/// <summary>How a leader sends to another member.</summary>
public enum ProgressState
{
    /// <summary>The leader does not know where the logs agree. It sends one append at a time until one is accepted.</summary>
    Probe,

    /// <summary>The logs agree. The leader sends appends without waiting for responses, within the window.</summary>
    Replicate,

    /// <summary>The follower lacks entries that the leader has compacted. It gets a snapshot, and no appends meanwhile.</summary>
    Snapshot,
}
