using Aurigraph.Units;

namespace Aurigraph.Simulation.Time;

/// <summary>The busy time of a resource that does one thing at a time, and whose work is known when it begins. The work counts while it
/// is done. If all of it counted at once, a short interval could contain more work than time.</summary>
internal sealed class BookedTime
{
    private Duration _booked;

    /// <summary>When the resource has done all work that was booked.</summary>
    public VirtualTime FreeAt { get; private set; }

    /// <summary>Books work that follows the work booked earlier.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="time">How long the work takes; not negative.</param>
    public void Book(VirtualTime now, Duration time)
    {
        _booked += time;
        FreeAt = VirtualTime.Max(FreeAt, now) + time;
    }

    /// <summary>Cancels the work that is not done yet.</summary>
    public void Cancel(VirtualTime now) => (_booked, FreeAt) = (DoneBy(now), now);

    /// <summary>The time that the booked work still needs.</summary>
    public Duration LeftAt(VirtualTime now) => Duration.Max(Duration.Zero, FreeAt - now);

    /// <summary>The time for which the resource has worked so far.</summary>
    public Duration DoneBy(VirtualTime now) => _booked - LeftAt(now);
}
