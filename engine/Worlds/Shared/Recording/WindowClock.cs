using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Measures for how long something was blocked within the measurement window.</summary>
public sealed class WindowClock(RunWindow window)
{
    private VirtualTime _since = VirtualTime.Never;
    private long _nanoseconds;
    private long _total;

    /// <summary>Sets whether it is blocked from now on.</summary>
    public void Set(bool blocked, VirtualTime now)
    {
        _nanoseconds += Open(now);
        _total = Total(now).Nanoseconds;
        _since = blocked ? now : VirtualTime.Never;
    }

    /// <summary>Returns the blocked share of the measurement window up to now.</summary>
    public double Share(VirtualTime now) => Held(now).Nanoseconds / (double)Math.Max(1, window.Until(now).Length.Nanoseconds);

    /// <summary>Returns the blocked time in the measurement window up to now.</summary>
    public Duration Held(VirtualTime now) => new(_nanoseconds + Open(now));

    /// <summary>Returns the blocked time in the whole run up to now.</summary>
    public Duration Total(VirtualTime now) => new(_total + (_since == VirtualTime.Never ? 0 : (now - _since).Nanoseconds));

    private long Open(VirtualTime now) => _since == VirtualTime.Never ? 0 :
        Math.Max(0, Math.Min(now.Nanoseconds, window.End.Nanoseconds) - Math.Max(_since.Nanoseconds, window.Start.Nanoseconds));
}
