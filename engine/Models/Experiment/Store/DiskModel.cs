using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The speed of a disk. Reads, writes and syncs share its time.</summary>
/// <param name="Writes">Bandwidth of writes.</param>
/// <param name="Reads">Bandwidth of reads.</param>
/// <param name="ReadIops">Random block reads that it completes per second at best; may be infinite.</param>
/// <param name="QueueDepth">Reads that it serves at once; may be infinite.</param>
/// <param name="ReadLatency">Latency of reading a block from the idle disk.</param>
/// <param name="SyncLatency">Latency of a durable write.</param>
public sealed record DiskModel(
    Bandwidth Writes, Bandwidth Reads, double ReadIops, double QueueDepth, Duration ReadLatency, Duration SyncLatency)
{
    /// <summary>The disk of a container without a host.</summary>
    public static DiskModel Of(CostTable costs) => Of(costs, null);

    /// <summary>The disk of a host, or a volume. The cost table supplies what it does not state.</summary>
    public static DiskModel Of(CostTable costs, HostDisk? disk)
    {
        ArgumentNullException.ThrowIfNull(costs);
        return new DiskModel(
            disk?.Bandwidth ?? costs.DiskBandwidth,
            disk?.Bandwidth ?? costs.DiskReadBandwidth ?? costs.DiskBandwidth,
            disk?.ReadIops ?? costs.DiskReadIops,
            disk?.QueueDepth ?? costs.DiskQueueDepth,
            disk?.ReadLatency ?? costs.DiskReadLatency,
            disk?.SyncLatency ?? costs.DiskSyncLatency);
    }

    /// <summary>Seconds of disk time per random read when many are requested: the largest of the times that follow from the bandwidth, from
    /// the reads per second, and from the reads at once (Little's law).</summary>
    /// <param name="bytes">Size of the block on disk.</param>
    public double SecondsPerRead(double bytes) =>
        Math.Max(bytes / Reads.BytesPerSecond, Math.Max(1 / ReadIops, ReadLatency.Seconds / QueueDepth));
}
