namespace Aurigraph.Rollout.Monitoring;

/// <summary>All metrics that nodes expose and the dashboard uses.
/// <para>Transactions are counted by the node that admitted them, so sums over nodes are correct. Every node counts all elections, so the
/// largest count is the right one. Metrics of a process are the same for all its nodes, so count each container once.</para></summary>
public static class MetricNames
{
    /// <summary>Transactions committed, counted by the node that admitted them.</summary>
    public const string Committed = "aurigraph_transactions_committed_total";

    /// <summary>Transactions admitted.</summary>
    public const string Admitted = "aurigraph_transactions_admitted_total";

    /// <summary>Transactions rejected, by reason.</summary>
    public const string Rejected = "aurigraph_transactions_rejected_total";

    /// <summary>Finality, as a histogram.</summary>
    public const string Finality = "aurigraph_finality_seconds";

    /// <summary>The term.</summary>
    public const string Term = "aurigraph_consensus_term";

    /// <summary>Whether the node is the leader.</summary>
    public const string IsLeader = "aurigraph_consensus_is_leader";

    /// <summary>Commit index.</summary>
    public const string CommitIndex = "aurigraph_consensus_commit_index";

    /// <summary>Applied index.</summary>
    public const string AppliedIndex = "aurigraph_consensus_applied_index";

    /// <summary>Elections seen.</summary>
    public const string Elections = "aurigraph_consensus_elections_total";

    /// <summary>CPU time of the process.</summary>
    public const string ProcessCpu = "process_cpu_seconds_total";

    /// <summary>Memory of the process.</summary>
    public const string ProcessMemory = "process_resident_memory_bytes";

    /// <summary>Memory that the container's limit counts.</summary>
    public const string ContainerMemory = "aurigraph_container_memory_bytes";

    /// <summary>Memory by account.</summary>
    public const string Memory = "aurigraph_memory_bytes";

    /// <summary>Bytes sent, by class.</summary>
    public const string NetworkSent = "aurigraph_network_sent_bytes_total";

    /// <summary>Bytes received, by class.</summary>
    public const string NetworkReceived = "aurigraph_network_received_bytes_total";

    /// <summary>Bytes written to disk.</summary>
    public const string DiskWritten = "aurigraph_disk_written_bytes_total";

    /// <summary>Free space on the disk of the data folder.</summary>
    public const string DiskFree = "aurigraph_disk_free_bytes";

    /// <summary>Size of that disk.</summary>
    public const string DiskSize = "aurigraph_disk_size_bytes";

    /// <summary>Compacted entries that a validator keeps because no archive has confirmed them.</summary>
    public const string Unarchived = "aurigraph_unarchived_entries";

    /// <summary>The disk space that those entries take.</summary>
    public const string UnarchivedBytes = "aurigraph_unarchived_bytes";

    /// <summary>The further space that they may take.</summary>
    public const string UnarchivedRoom = "aurigraph_unarchived_room_bytes";

    /// <summary>Such entries that a validator has dropped.</summary>
    public const string UnarchivedDropped = "aurigraph_unarchived_dropped_total";

    /// <summary>The metrics of the dashboard. Only alerts use the others.</summary>
    public static IReadOnlyList<NodeMetric> All { get; } =
    [
        new(Committed, MetricKind.Counter, null, "Transactions that this node admitted and knows to be final."),
        new(Admitted, MetricKind.Counter, null, "Transactions that this node has admitted."),
        new(Rejected, MetricKind.Counter, "reason", "Transactions that this node has rejected, by reason, for example overloaded."),
        new(Finality, MetricKind.Histogram, null,
            "Seconds from when a transaction was due until this node, which admitted it, knew it to be final."),
        new(Term, MetricKind.Gauge, null, "The node's consensus term."),
        new(IsLeader, MetricKind.Gauge, null, "1 while the node leads, else 0."),
        new(CommitIndex, MetricKind.Gauge, null, "Index of the last entry that the node knows to be committed."),
        new(AppliedIndex, MetricKind.Gauge, null, "Index of the last entry that the node has applied."),
        new(Elections, MetricKind.Counter, null, "Leaders that this node has seen elected."),
        new(ProcessCpu, MetricKind.Counter, null, "CPU seconds of the process, for all its nodes together."),
        new(ProcessMemory, MetricKind.Gauge, null, "Resident memory of the process in bytes, for all its nodes together."),
        new(ContainerMemory, MetricKind.Gauge, null, "Bytes that the container's memory limit counts, without inactive pages of files."),
        new(Memory, MetricKind.Gauge, "account", "Bytes that the node holds, by account, for example mempool or bodies."),
        new(NetworkSent, MetricKind.Counter, "class", "Bytes that the node has sent, by class: control or bulk."),
        new(NetworkReceived, MetricKind.Counter, "class", "Bytes that the node has received, by class: control or bulk."),
        new(DiskWritten, MetricKind.Counter, null, "Bytes that the node has written to disk."),
        new(DiskFree, MetricKind.Gauge, null, "Bytes that the node may still write to the file system of its data folder."),
        new(DiskSize, MetricKind.Gauge, null, "Size of the file system of the node's data folder, in bytes."),
    ];
}
