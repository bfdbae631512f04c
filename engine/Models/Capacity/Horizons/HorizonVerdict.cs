using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>Whether a steady load lasts for a horizon, and the figures behind that. Times count from the start of the load.</summary>
public sealed record HorizonVerdict
{
    /// <summary>How far ahead the load was judged.</summary>
    public required Duration Horizon { get; init; }

    /// <summary>The load that was judged, transactions per second.</summary>
    public required double Tps { get; init; }

    /// <summary>The share of that load at which records and archives grow; above 0 and at most 1.</summary>
    public double MeanShare { get; init; } = 1;

    /// <summary>The slowest snapshot at the horizon; null if no node can receive a state.</summary>
    public SnapshotModel? Snapshot { get; init; }

    /// <summary>When the first disk has no room for a snapshot any more; null if none gets that full. It does not end the load.</summary>
    public HorizonEnd? NoRoomForSnapshot { get; init; }

    /// <summary>What ends the load within the horizon, the earliest first; empty if nothing does. Each assumes that the load has lasted
    /// until then.</summary>
    public required IReadOnlyList<HorizonEnd> Ends { get; init; }

    /// <summary>Whether the load lasts until the horizon. Disks without a stated size count as large enough.</summary>
    public bool Holds => Ends.Count == 0;

    /// <summary>Seconds until the first end, from 0 to the horizon; null if the load <see cref="Holds"/>.</summary>
    public double? HoldsForSeconds => Holds ? null : Ends[0].Seconds;

    /// <summary>The verdict without a full stop. It starts with "holds for" and names the rate.</summary>
    public required string Sentence { get; init; }

    /// <summary>Every disk at the horizon, the one with the most bytes first.</summary>
    public required IReadOnlyList<DiskOutlook> Disks { get; init; }

    /// <summary>The memory of every container at the horizon, in deployment order.</summary>
    public required IReadOnlyList<MemoryOutlook> Memory { get; init; }

    /// <summary>The slowest node of each role whose lag grows; empty if all keep up.</summary>
    public required IReadOnlyList<LagOutlook> Lags { get; init; }

    /// <summary>Growth of the state that waits to be merged on the node where it is full first, bytes per second; 0 if merges keep
    /// up.</summary>
    public required double MergeDebtBytesPerSecond { get; init; }

    /// <summary>Elections per hour in the run, with the 95 % interval. They end no load.</summary>
    public required RateInterval ElectionsPerHour { get; init; }
}

/// <summary>What ends a load.</summary>
public enum HorizonLimit
{
    /// <summary>The run itself did not carry the load within its service level.</summary>
    Load,

    /// <summary>A disk is full.</summary>
    Disk,

    /// <summary>The memory of a container or host is full.</summary>
    Memory,

    /// <summary>A node falls out of the retained log.</summary>
    Lag,

    /// <summary>So much state waits to be merged that the store stops writes.</summary>
    Merging,

    /// <summary>The state has grown until the load is no longer sustained.</summary>
    State,
}

/// <summary>An end of a load.</summary>
/// <param name="Limit">Its kind.</param>
/// <param name="Seconds">When it comes.</param>
/// <param name="Cause">A clause, such as "the disk of slim-container-1 is full".</param>
public sealed record HorizonEnd(HorizonLimit Limit, double Seconds, string Cause);

/// <summary>A disk at the horizon, as if it were large enough.</summary>
/// <param name="Owner">Its container or host in a sentence: "slim-container-1", "host a".</param>
/// <param name="Size">Its size, bytes; null if not stated.</param>
/// <param name="LogBytes">The logs of its nodes with their bodies.</param>
/// <param name="StateBytes">Their state stores.</param>
/// <param name="ArchiveBytes">Their archives.</param>
public sealed record DiskOutlook(string Owner, long? Size, double LogBytes, double StateBytes, double ArchiveBytes)
{
    /// <inheritdoc cref="DiskRoom.SizeKey"/>
    public string SizeKey { get; init; } = "disk.size";

    /// <summary>The further room that it needs while all its nodes receive a snapshot, bytes.</summary>
    public double SnapshotBytes { get; init; }

    /// <summary>The size that it needs without a snapshot, bytes.</summary>
    public double Bytes => LogBytes + StateBytes + ArchiveBytes;
}

/// <summary>The memory of a container at the horizon.</summary>
/// <param name="Container">ID of the container.</param>
/// <param name="Limit">Its limit, bytes.</param>
/// <param name="Bytes">Its expected peak; above the limit only if it runs out of memory.</param>
public sealed record MemoryOutlook(string Container, long Limit, double Bytes);

/// <summary>A node that falls behind.</summary>
/// <param name="Node">The node.</param>
/// <param name="Share">The seconds that it loses per second.</param>
/// <param name="FallsOutSeconds">When it needs a snapshot, maybe after the horizon; null if logs are never compacted.</param>
public sealed record LagOutlook(NodeId Node, double Share, double? FallsOutSeconds);
