using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>How much of some code the processor's caches have lost since it last ran.</summary>
internal sealed class Warmth
{
    private VirtualTime _ranAt;

    /// <summary>The code runs. Returns the share of it that was cold, from 0 to below 1.</summary>
    public double Run(VirtualTime now)
    {
        double paused = (now - _ranAt).Nanoseconds;
        _ranAt = now;
        return paused / (paused + NodeCosts.HalfColdNanoseconds);
    }
}
