using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Adds up waiting time.</summary>
internal struct WaitClock
{
    private long _totalNs;
    private long _sinceNs;
    private bool _runs;

    /// <summary>Starts the clock unless it is running.</summary>
    internal void Start(VirtualTime now)
    {
        if (_runs)
            return;
        _runs = true;
        _sinceNs = now.Nanoseconds;
    }

    /// <summary>Stops the clock if it is running.</summary>
    internal void Stop(VirtualTime now)
    {
        if (!_runs)
            return;
        _runs = false;
        _totalNs += now.Nanoseconds - _sinceNs;
    }

    /// <summary>The total waiting time up to now, including a current wait.</summary>
    internal readonly Duration Total(VirtualTime now) => new(_runs ? _totalNs + now.Nanoseconds - _sinceNs : _totalNs);
}
