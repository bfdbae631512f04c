using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Says what it takes to restore a node of a design from a snapshot.</summary>
internal static class SnapshotWords
{
    /// <summary>A shorter transfer is no longer than a restart.</summary>
    private const double NotableSeconds = 10;

    /// <summary>Whether a snapshot takes long enough for the first screen.</summary>
    public static bool IsLong(Plan design) => design.Snapshot?.Seconds >= NotableSeconds;

    /// <summary>How long it takes at the horizon, and why; empty if no node can receive a state.</summary>
    public static string Time(Plan design) => design.Snapshot is not { } snapshot ? ""
        : $"After {NumberFormat.Span(design.Bill.Horizon.Seconds)}, restoring a node takes at least {NumberFormat.Span(snapshot.Seconds)}: "
            + $"it receives {NumberFormat.DiskSize(snapshot.Bytes)}, and {Limit(snapshot.Limit)} "
            + $"{NumberFormat.ByteRate(snapshot.BytesPerSecond)}."
            + (Tightest(design) is null ? " The disks have room for that second copy." : "");

    /// <summary>What would keep a node from being restored, in whole sentences.</summary>
    public static IEnumerable<string> Risks(Plan design)
    {
        string horizon = NumberFormat.Span(design.Bill.Horizon.Seconds);
        if (Tightest(design) is { } line)
        {
            yield return $"Within {horizon}, {line.Machine.Id} has no room to receive a snapshot: that takes "
                + $"{NumberFormat.DiskSize(line.StoredBytes + line.SnapshotBytes)}, and its disk has {NumberFormat.DiskSize(line.Bytes)}. "
                + "Enlarge the disk before a node needs one.";
        }
        if (design.Snapshot is { CatchesUp: false } snapshot)
        {
            yield return $"Within {horizon}, a node that needs a snapshot may never catch up: at the target, "
                + $"{NumberFormat.Short(snapshot.EntriesMeanwhile)} log entries arrive during the transfer, and a validator keeps only "
                + $"{NumberFormat.Short(snapshot.EntriesKept)}. {Remedy(snapshot.Limit)}, raise batching.maxDelay for fewer entries, "
                + "or give the validators more memory.";
        }
    }

    /// <summary>The disk that lacks most room for a snapshot; null if none lacks any.</summary>
    private static BillLine? Tightest(Plan design) => design.Bill.Lines
        .Where(line => line.SnapshotBytes > 0 && line.StoredBytes + line.SnapshotBytes > line.Bytes)
        .MaxBy(line => line.StoredBytes + line.SnapshotBytes - line.Bytes);

    private static string Limit(SnapshotLimit limit) => limit switch
    {
        SnapshotLimit.Rate => "consensus.snapshotRate allows",
        SnapshotLimit.Window => "the window and the round trip allow",
        SnapshotLimit.Link => "the network allows",
        _ => "the disks allow",
    };

    private static string Remedy(SnapshotLimit limit) => limit switch
    {
        SnapshotLimit.Rate => "Raise consensus.snapshotRate",
        SnapshotLimit.Window => "Raise network.window and the receiver's memory",
        SnapshotLimit.Link => "Use a faster network",
        _ => "Use faster disks",
    };
}
