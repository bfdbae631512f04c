using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>Measures how long a node spends applying the log. Entries are applied in order, so this can be the bottleneck even when cores
/// are free.</summary>
internal sealed class ApplyClock
{
    private long _busyNanoseconds;
    private VirtualTime _since = VirtualTime.Never;

    /// <summary>Applying begins.</summary>
    public void Start(VirtualTime now) => _since = now;

    /// <summary>Applying ends, or the node crashes.</summary>
    public void Stop(VirtualTime now)
    {
        if (_since == VirtualTime.Never)
            return;
        _busyNanoseconds += (now - _since).Nanoseconds;
        _since = VirtualTime.Never;
    }

    /// <summary>Adds the time of a batch that the node applied in a handler.</summary>
    public void Add(Duration time) => _busyNanoseconds += time.Nanoseconds;

    /// <summary>Time spent applying up to an instant.</summary>
    public Duration BusyUntil(VirtualTime now) =>
        new(_busyNanoseconds + (_since == VirtualTime.Never ? 0 : (now - _since).Nanoseconds));
}
