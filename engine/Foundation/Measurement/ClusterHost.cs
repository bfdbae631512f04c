namespace Aurigraph.Measurement;

/// <summary>A host of a live run on a cluster, and how its monotonic clock related to that of the coordinator.</summary>
/// <param name="Id">ID of the host.</param>
/// <param name="Address">The address of its nodes.</param>
/// <param name="Cpu">Its processor.</param>
/// <param name="ClockOffsetMs">How far its clock was ahead at the start of the run, in milliseconds; negative if it was behind.</param>
/// <param name="ClockDriftPpm">Microseconds that its clock gained per second.</param>
/// <param name="ClockBoundMs">The largest error that is left when its times are converted, in milliseconds.</param>
public sealed record ClusterHost(string Id, string Address, string Cpu, double ClockOffsetMs, double ClockDriftPpm, double ClockBoundMs)
{
    /// <summary>How far its system clock was ahead, in milliseconds. No figure depends on it, but the times in logs and spans do.</summary>
    public double TimeOfDayOffsetMs { get; init; }

    /// <summary>One-way latency to the farthest other host before the run, in milliseconds; null if there is no other.</summary>
    public double? LatencyMs { get; init; }

    /// <summary>When the run last heard from it, in milliseconds from the start of the run; null if it was not lost.</summary>
    public double? LostAtMs { get; init; }
}
