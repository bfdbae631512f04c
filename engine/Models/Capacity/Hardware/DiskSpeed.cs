using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Hardware;

/// <summary>All figures of a disk that is for sale. It replaces another disk whole.</summary>
/// <param name="Bandwidth">Bytes per second, for reads and writes together.</param>
/// <param name="Reads">Random reads per second.</param>
/// <param name="ReadSeconds">Latency of a random read.</param>
/// <param name="SyncSeconds">Latency of a durable write.</param>
public sealed record DiskSpeed(Rated Bandwidth, Rated Reads, Rated ReadSeconds, Rated SyncSeconds)
{
    /// <summary>The limit of SATA.</summary>
    private const double QueueDepthMin = 32;

    /// <summary>Guess: from flash with a protected cache to flash without one.</summary>
    private static readonly Rated FlashSync = new(200e-6, 30e-6, 2e-3, IsGuess: true);

    /// <summary>The disk as a run has it. Its queue is deep enough for its reads.</summary>
    public DiskModel Model => new(Bytes(Bandwidth.Value), Bytes(Bandwidth.Value), Whole(Reads.Value),
        Math.Max(QueueDepthMin, Math.Ceiling(Reads.Value * ReadSeconds.Value)), Time(ReadSeconds.Value), Time(SyncSeconds.Value));

    /// <summary>A disk with guesses for the figures that are null. A read takes half a sync. Flash serves a few reads at once, and a
    /// disk with syncs of 5 ms or more is taken for one with a single head.</summary>
    public static DiskSpeed Of(Rated bandwidth, Rated? reads, Rated? readSeconds, Rated? syncSeconds)
    {
        Rated sync = syncSeconds ?? FlashSync;
        Rated read = readSeconds ?? Rated.Guess(Math.Max(60e-6, sync.Value / 2));
        double atOnce = sync.Value >= 5e-3 ? 1 : 8;
        return new DiskSpeed(bandwidth, reads ?? Rated.Guess(Math.Min(atOnce / read.Value, bandwidth.Value / 16_384)), read, sync);
    }

    /// <summary>Whether none of its figures is worse than that of another disk.</summary>
    public bool IsAtLeast(DiskSpeed other) => Bandwidth.Value >= other.Bandwidth.Value && Reads.Value >= other.Reads.Value
        && ReadSeconds.Value <= other.ReadSeconds.Value && SyncSeconds.Value <= other.SyncSeconds.Value;

    /// <summary>A cost table with a disk in the place of its own.</summary>
    internal static CostTable In(CostTable costs, DiskModel disk) => costs with
    {
        DiskBandwidth = disk.Writes,
        DiskReadBandwidth = disk.Reads,
        DiskReadIops = disk.ReadIops,
        DiskQueueDepth = disk.QueueDepth,
        DiskReadLatency = disk.ReadLatency,
        DiskSyncLatency = disk.SyncLatency,
    };

    internal HostDisk OnHost(ByteCount? size)
    {
        DiskModel disk = Model;
        return new HostDisk(disk.Writes, disk.SyncLatency)
        {
            Size = size,
            ReadIops = disk.ReadIops,
            ReadLatency = disk.ReadLatency,
            QueueDepth = disk.QueueDepth,
        };
    }

    /// <summary>Its uncertain figures as keys of a host, by index, or of the cost table.</summary>
    internal IEnumerable<RangedKey> Ranges(string item, int? host)
    {
        string Path(string key) =>
            host is null ? $"costs.disk{char.ToUpperInvariant(key[0])}{key[1..]}" : $"deployment.hosts[{host}].disk.{key}";
        return
        [
            .. RangedKey.Of(Path("bandwidth"), "bandwidth", item, Bandwidth, value => KeyText.Disk(Bytes(value))),
            .. RangedKey.Of(Path("syncLatency"), "sync", item, SyncSeconds, value => KeyText.Plain(Time(value))),
            .. RangedKey.Of(Path("readIops"), "IOPS", item, Reads, value => KeyText.PerSecond(Whole(value))),
            .. RangedKey.Of(Path("readLatency"), "read latency", item, ReadSeconds, value => KeyText.Plain(Time(value))),
        ];
    }

    private static double Whole(double value) => Math.Max(1, Math.Floor(value));

    private static Bandwidth Bytes(double perSecond) => new(perSecond < 1e7 ? Whole(perSecond) : Whole(perSecond / 1e6) * 1e6);

    private static Duration Time(double seconds) => new((long)Math.Round(seconds * 1e9));
}
