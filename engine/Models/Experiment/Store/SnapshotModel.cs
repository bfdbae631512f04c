using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The transfer of a state from a validator to a node that has fallen out of its log. Pure.
/// <para>The transfer is as fast as the tightest of its limits. It has the link and both disks to itself, so it takes at least this long.
/// Meanwhile the receiver keeps its old state, and the sender must keep every new entry. Otherwise the receiver needs another snapshot as
/// soon as it has this one.</para></summary>
/// <param name="Bytes">The size of the snapshot.</param>
/// <param name="BytesPerSecond">Its pace.</param>
/// <param name="Limit">What sets that pace.</param>
public sealed record SnapshotModel(double Bytes, double BytesPerSecond, SnapshotLimit Limit)
{
    /// <summary>A validator keeps up to this multiple of <c>consensus.retainedEntries</c> for any node that lags.</summary>
    internal const int KeptPerRetained = 4;

    /// <summary>How long it takes.</summary>
    public double Seconds => Bytes / BytesPerSecond;

    /// <summary>The entries that are committed meanwhile.</summary>
    public double EntriesMeanwhile { get; init; }

    /// <summary>The entries that every validator can keep for a receiver.</summary>
    public double EntriesKept { get; init; }

    /// <summary>Whether the receiver can go on with the log afterwards.</summary>
    public bool CatchesUp => EntriesMeanwhile <= EntriesKept;

    /// <summary>The bytes of the accounts and records in a snapshot for the nodes of a container.</summary>
    public static long SizeOf(ExperimentDefinition experiment, Container container) =>
        (WholeCheckpoint.Of(experiment, container)?.Bytes ?? experiment.Storage.DataSize.Bytes)
        + (long)(RecordLoad.Of(experiment)?.StoredBytes ?? 0);

    /// <summary>The bytes that one node needs for a second copy of its state, beyond <see cref="DiskFootprint.State"/>; 0 if it never
    /// receives a state. That footprint already has two whole checkpoints.</summary>
    public static double RoomOf(ExperimentDefinition experiment, Container container)
    {
        if (!Receives(experiment, container))
            return 0;
        (StorageSettings storage, Accounts accounts) = (experiment.Storage, experiment.Workload.Accounts);
        double rows = WholeCheckpoint.Of(experiment, container) is not null ? 0
            : storage.IsOnDisk ? storage.DataSize.Bytes * accounts.Existing : (double)storage.UsedAccountBytes * accounts.Count;
        return (rows * (storage.IsCompressed ? experiment.Costs.StoreCompressionRatio : 1)) + (RecordLoad.Of(experiment)?.StoredBytes ?? 0);
    }

    /// <summary>The transfer that takes longest, since any validator may be the sender; null if no node can receive a state.</summary>
    /// <param name="experiment">The scenario, with the state to transfer.</param>
    /// <param name="entriesPerSecond">The pace of the log; not negative.</param>
    public static SnapshotModel? Slowest(ExperimentDefinition experiment, double entriesPerSecond)
    {
        Container[] senders = [.. experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator)];
        SnapshotModel? slowest =
            (from receiver in experiment.Deployment.Containers
             where Receives(experiment, receiver)
             let bytes = SizeOf(experiment, receiver)
             from sender in senders
             where sender.Nodes[0] != receiver.Nodes[^1]
             let limit = Limits(experiment, sender, receiver).MinBy(limit => limit.BytesPerSecond)
             select new SnapshotModel(bytes, limit.BytesPerSecond, limit.Kind)).MaxBy(transfer => transfer.Seconds);
        return slowest is null ? null : slowest with
        {
            EntriesMeanwhile = slowest.Seconds * entriesPerSecond,
            EntriesKept = senders.DistinctBy(c => (c.Memory, c.FixedMemory, c.Nodes.Count)).Min(c => KeptBy(experiment, c)),
        };
    }

    /// <summary>Slim nodes have no state, and without a database no log is compacted. A single validator has no one to receive from.
    /// </summary>
    private static bool Receives(ExperimentDefinition experiment, Container container) => experiment.Storage.Engine != StateEngine.Memory
        && (container.Role == NodeRole.Business
            || (container.Role == NodeRole.Validator && experiment.Deployment.Nodes(NodeRole.Validator).Skip(1).Any()));

    private static (SnapshotLimit Kind, double BytesPerSecond)[] Limits(ExperimentDefinition experiment, Container from, Container to)
    {
        (NetworkModel network, Deployment deployment) = (experiment.Network, experiment.Deployment);
        (string sender, string receiver) = (from.Nodes[0].ToString(), to.Nodes[^1].ToString());
        LinkModel there = network.Between(sender, from.Region, receiver, to.Region);
        double roundTrip = there.Latency.Mean.Seconds + network.Between(receiver, to.Region, sender, from.Region).Latency.Mean.Seconds;
        double NicOf(Container c) => (deployment.HostOf(c)?.Nic ?? network.Nic).BytesPerSecond;
        DiskModel DiskOf(Container c) => DiskModel.Of(experiment.Costs, deployment.DiskOf(c));
        return
        [
            (SnapshotLimit.Rate, experiment.Consensus.SnapshotRate.Bytes),
            (SnapshotLimit.Window, LoadWindows.OfSnapshot(experiment, to).Bytes / roundTrip),
            (SnapshotLimit.Link, Math.Min(there.Bandwidth.BytesPerSecond, Math.Min(NicOf(from), NicOf(to)))),
            (SnapshotLimit.Disk, Math.Min(DiskOf(from).Reads.BytesPerSecond, DiskOf(to).Writes.BytesPerSecond)),
        ];
    }

    private static double KeptBy(ExperimentDefinition experiment, Container validators) =>
        Math.Min(ProcessBudget.Of(experiment, ProcessBudget.ProcessesOf(validators).First()).LogEntries,
            Math.Max((double)KeptPerRetained * experiment.Consensus.RetainedEntries, LoadWindows.CatchUpEntries(validators)));
}

/// <summary>What sets the pace of a snapshot.</summary>
public enum SnapshotLimit
{
    /// <summary><c>consensus.snapshotRate</c>.</summary>
    Rate,

    /// <summary>One window is sent in each round trip.</summary>
    Window,

    /// <summary>The link, or the NIC at one of its ends.</summary>
    Link,

    /// <summary>The reads of the sender's disk, or the writes of the receiver's.</summary>
    Disk,
}
