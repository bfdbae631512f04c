using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The length of a queue, and its integral over time. The integral divided by a time is the mean length in it.</summary>
internal struct QueueLength
{
    private long _area;
    private VirtualTime _since;

    /// <summary>The current length.</summary>
    public int Now { get; private set; }

    /// <summary>Changes the length.</summary>
    public void Change(int by, VirtualTime now)
    {
        _area = Area(now);
        _since = now;
        Now += by;
    }

    /// <summary>The integral up to a time, in nanoseconds.</summary>
    public readonly long Area(VirtualTime now) => checked(_area + (Now * (now - _since).Nanoseconds));
}
