using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>The code that the event loops of one process share. What one of them has run is warm, and compiled, for all.</summary>
internal sealed class ProcessCode
{
    /// <summary>Its presence in the caches.</summary>
    public Warmth Warmth { get; } = new();

    /// <summary>The share of it that is not optimized yet, from 0 to 1.</summary>
    public double Uncompiled { get; set; }

    /// <summary>The time for which collections stop it.</summary>
    public BookedTime Collections { get; } = new();

    /// <summary>The current time by a clock that stands still during collections.</summary>
    public VirtualTime RunningTime(VirtualTime now) => now - Collections.DoneBy(now);
}
