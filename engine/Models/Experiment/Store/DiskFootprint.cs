using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The room that the files of a real node take. Pure. The simulation fills it in with what it has counted, and a horizon with
/// what it expects.
/// <para>Log and archive are segment files, which are allocated whole before they are written. Every node has one segment of log. The state
/// is a leveled tree at its usual size, and the store's own log, which is as large as the write buffers.</para>
/// <para>Not modelled: the output of a merge in progress, the second copy of the state during a snapshot, bodies that no entry refers to
/// yet, entries of client operations, and journals and logs of events.</para></summary>
public static class DiskFootprint
{
    /// <summary>Size of a segment file, bytes.</summary>
    public const long SegmentBytes = 64 << 20;

    /// <summary>How many segment files that are no longer needed a log keeps for reuse.</summary>
    public const int SpareSegments = 4;

    /// <summary>Bytes of a log for a batch beside its transactions: a record for the body and one for the entry, each with a header of 32
    /// bytes and the reference.</summary>
    public const int LogBytesPerEntry = 224;

    /// <summary>Bytes of an archive for a batch beside its transactions: one record with the entry.</summary>
    public const int ArchiveBytesPerEntry = 128;

    /// <summary>The largest disk that a scenario can state: 100 PB.</summary>
    public static ByteCount SizeMax { get; } = new(100_000_000_000_000_000);

    /// <summary>Bytes of the segment files that hold a part of all that was written.</summary>
    /// <param name="dropped">Bytes at the start that are no longer needed; not negative.</param>
    /// <param name="written">All bytes written; at least <paramref name="dropped"/>.</param>
    public static double Segments(double dropped, double written) =>
        (Math.Floor(written / SegmentBytes) - Math.Floor(dropped / SegmentBytes) + 1) * SegmentBytes;

    /// <summary>Whether the nodes of a container archive the committed stream.</summary>
    public static bool Archives(Container container) => container is { Role: NodeRole.Slim, Follow: StreamContent.Full };

    /// <summary>Bytes of the state store of one node.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="container">The container of the node.</param>
    /// <param name="existing">The part of the accounts that exists, from 0 to 1.</param>
    public static double State(ExperimentDefinition experiment, Container container, double existing)
    {
        StorageSettings storage = experiment.Storage;
        if (storage.Engine == StateEngine.Memory)
            return 0;
        long buffer = container.WriteBuffer.Bytes * container.Processes / container.Nodes.Count;
        if (container.Role == NodeRole.Slim)
            return buffer;
        (WholeCheckpoint? whole, double? records) =
            (WholeCheckpoint.Of(experiment, container), RecordLoad.Of(experiment)?.StoredBytes);
        double files = 2.0 * (whole?.Bytes ?? 0); // The last whole checkpoint stays until the next one is durable.
        if (whole is not null && records is null)
            return files + buffer;
        double accounts = whole is not null ? 0
            : storage.IsOnDisk ? storage.DataSize.Bytes * existing : (double)storage.UsedAccountBytes * experiment.Workload.Accounts.Count;
        double levels = 1 + new LeveledTree(new ByteCount((long)(accounts + (records ?? 0))), new ByteCount(buffer)).UpperShare;
        return files + (accounts * levels * (storage.IsCompressed ? experiment.Costs.StoreCompressionRatio : 1)) + ((records ?? 0) * levels)
            + ((double)buffer * container.WriteBuffers);
    }

    /// <summary>The disks of a deployment: each volume, the disk of each container without a host, the part of each container on a host
    /// that states its size, and each disk of a host that some container uses.</summary>
    public static IEnumerable<DiskRoom> Disks(Deployment deployment) => deployment.Containers
        .Where(c => c.HasOwnDisk || c.DiskSize is not null).Select(c => new DiskRoom(c.Id, c.Volume?.Size ?? c.DiskSize, [c]))
        .Concat(deployment.Hosts.Select(h => new DiskRoom($"host {h.Id}", h.Disk?.Size, [.. deployment.OnDiskOf(h.Id)]))
            .Where(d => d.Containers.Count > 0));
}

/// <summary>A disk, and who fills it.</summary>
/// <param name="Owner">Its container or host in a sentence: "slim-container-1", "host a".</param>
/// <param name="Size">Its size; null if not stated.</param>
/// <param name="Containers">The containers whose nodes write to it; at least one.</param>
public sealed record DiskRoom(string Owner, ByteCount? Size, IReadOnlyList<Container> Containers)
{
    /// <summary>The key of its owner that states its size.</summary>
    public string SizeKey => Containers is [{ Volume: not null }, ..] ? "volume.size" : "disk.size";
}
