using Aurigraph.Units;

namespace Aurigraph.Simulation.Disk;

/// <summary>The counters of a <see cref="VirtualDisk"/> at one instant.</summary>
public sealed record DiskUsage
{
    /// <summary>The time of the reading.</summary>
    public required VirtualTime At { get; init; }

    /// <summary>Time for which the disk was busy since the start of the run.</summary>
    public required Duration Busy { get; init; }

    /// <summary>Bytes written since the start of the run.</summary>
    public required ByteCount BytesWritten { get; init; }

    /// <summary>Bytes read since the start of the run.</summary>
    public required ByteCount BytesRead { get; init; }

    /// <summary>Blocks that lookups have asked for since the start of the run.</summary>
    public long RandomReads { get; init; }

    /// <summary>Syncs since the start of the run. With group commit there are fewer syncs than durable writes.</summary>
    public required long Syncs { get; init; }

    /// <summary>Operations completed since the start of the run.</summary>
    public required long Completed { get; init; }

    /// <summary>The number of waiting operations, integrated over time since the start of the run.</summary>
    public required Duration WaitedArea { get; init; }

    /// <summary>The share of time for which the disk was busy since an earlier snapshot, from 0 to 1; 0 for an empty interval.</summary>
    public double UtilisationSince(DiskUsage earlier) => PerTime(Busy - earlier.Busy, earlier);

    /// <summary>The average number of waiting operations since an earlier snapshot; 0 for an empty interval.</summary>
    public double MeanWaitingSince(DiskUsage earlier) => PerTime(WaitedArea - earlier.WaitedArea, earlier);

    private double PerTime(Duration part, DiskUsage earlier)
    {
        double whole = (At - earlier.At).Nanoseconds;
        return whole > 0 ? part.Nanoseconds / whole : 0;
    }
}
