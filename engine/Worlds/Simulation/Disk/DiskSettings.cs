using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Disk;

/// <summary>Settings of a <see cref="VirtualDisk"/>.</summary>
public sealed record DiskSettings
{
    /// <summary>The number of nodes that share the disk; at least 1.</summary>
    public required int Nodes { get; init; }

    /// <summary>The duration of a sync, however much it makes durable; not negative.</summary>
    public required Duration SyncLatency { get; init; }

    /// <summary>How much syncs vary, from 0 to 10: the standard deviation of the natural logarithm of their durations, which are lognormal
    /// with <see cref="SyncLatency"/> as the median. With 0, all syncs take the same time and nothing is drawn.</summary>
    public double SyncSpread { get; init; }

    /// <summary>The share of the large writes in progress that a small durable write does not wait for, from 0 to 1.</summary>
    public double SyncOvertaking { get; init; }

    /// <summary>Write throughput; positive.</summary>
    public required Bandwidth Bandwidth { get; init; }

    /// <summary>Read throughput; null when it equals the write throughput.</summary>
    public Bandwidth? ReadBandwidth { get; init; }

    /// <summary>The most scattered blocks that the disk can read per second, whatever their size; positive. Infinite when only the bytes
    /// count.</summary>
    public double ReadIops { get; init; } = double.PositiveInfinity;

    /// <summary>Whether a durable write is acknowledged after a sync or at once.</summary>
    public SyncMode Sync { get; init; } = SyncMode.Batch;

    /// <summary>The size of the pieces into which reads and background writes are split; positive. A durable write waits for one such piece
    /// at most.</summary>
    public ByteCount Chunk { get; init; } = new(Granularity.DiskChunkBytes);

    /// <summary>Whether waiting writes share one sync. If false, each write has its own sync, and the disk is a queue with a single
    /// server.</summary>
    internal bool GroupCommit { get; init; } = true;

    /// <summary>Settings for the volume of a container, or for the disk of one without a host.</summary>
    /// <param name="container">The container whose nodes share the disk.</param>
    /// <param name="costs">Sync latency and bandwidth.</param>
    /// <param name="sync">Whether writes are synced before they are acknowledged.</param>
    public static DiskSettings Of(Container container, CostTable costs, SyncMode sync) =>
        Of(DiskModel.Of(costs, container.Volume), container.Nodes.Count, costs, sync);

    /// <summary>Settings for the disk of a host.</summary>
    /// <param name="host">The host. Values that it does not set come from the cost table.</param>
    /// <param name="nodes">The number of nodes in all containers on the host.</param>
    /// <param name="costs">Sync latency and bandwidth.</param>
    /// <param name="sync">Whether writes are synced before they are acknowledged.</param>
    public static DiskSettings Of(Host host, int nodes, CostTable costs, SyncMode sync) =>
        Of(DiskModel.Of(costs, host.Disk), nodes, costs, sync);

    /// <summary>Throws if a value is out of range.</summary>
    /// <exception cref="ArgumentException">The message names the value and its range.</exception>
    internal void Validate()
    {
        Require(Nodes >= 1, $"it needs at least one node, not {Nodes}");
        Require(SyncLatency >= Duration.Zero, $"the sync latency must not be negative, but is {SyncLatency}");
        Require(SyncSpread is >= 0 and <= 10, $"the spread of its syncs must lie between 0 and 10, not {SyncSpread}");
        Require(Bandwidth.BytesPerSecond > 0, $"its bandwidth must be positive, not {Bandwidth.BytesPerSecond} bytes per second");
        Require(
            ReadBandwidth is null or { BytesPerSecond: > 0 },
            $"its read bandwidth must be positive, not {ReadBandwidth?.BytesPerSecond} bytes per second");
        Require(ReadIops > 0, $"its reads per second must be positive, not {ReadIops}");
        Require(Chunk > ByteCount.Zero, $"a chunk must hold at least one byte, not {Chunk}");
    }

    private static DiskSettings Of(DiskModel disk, int nodes, CostTable costs, SyncMode sync) => new()
    {
        Nodes = nodes,
        SyncLatency = disk.SyncLatency,
        SyncSpread = costs.Node.Of(NodeCost.DiskSyncSpread),
        SyncOvertaking = costs.Node.Of(NodeCost.DiskSyncOvertaking),
        Bandwidth = disk.Writes,
        ReadBandwidth = disk.Reads,
        ReadIops = 1 / disk.SecondsPerRead(0),
        Sync = sync,
    };

    private static void Require(bool holds, string what)
    {
        if (!holds)
            throw new ArgumentException($"Disk: {what}.");
    }
}
