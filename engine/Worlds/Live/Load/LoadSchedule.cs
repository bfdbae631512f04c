using Aurigraph.Experiment;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Load;

/// <summary>Hands the driver of one node the transactions that are due. Those that a busy machine made late are part of the load too, up to
/// a limit. Later ones are left out and counted, so a driver that cannot keep up still follows the stages of the load, and ends on time.
/// Pure, and not thread-safe.</summary>
/// <param name="clock">The due times, from 0.</param>
/// <param name="start">When the load begins.</param>
/// <param name="end">When it ends, even if the clock goes on.</param>
/// <param name="latenessMax">How late a transaction may be handed out; positive.</param>
internal sealed class LoadSchedule(ArrivalClock clock, VirtualTime start, VirtualTime end, Duration latenessMax)
{
    private readonly List<long> _due = [];
    private VirtualTime _next = clock.Next();
    private VirtualTime _pauseEnds;

    /// <summary>The least time between two groups, unless the first was full.</summary>
    public Duration Pause { get; init; } = Granularity.SubmissionPause;

    /// <summary>The transactions that were left out so far.</summary>
    public long Unsent { get; private set; }

    /// <summary>When <see cref="Take"/> should be called next; never once the load has ended. After a group that was not full, that is
    /// <see cref="Pause"/> later, so that groups hold several transactions at high rates.</summary>
    public VirtualTime NextAt => HasEnded ? VirtualTime.Never : VirtualTime.Max(new VirtualTime(NextDue), _pauseEnds);

    private long NextDue => start.Nanoseconds + _next.Nanoseconds;

    private bool HasEnded => _next == VirtualTime.Never || NextDue > end.Nanoseconds;

    /// <summary>Returns the due times of the next transactions that are due, in nanoseconds; perhaps none.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="most">The largest number to return; positive.</param>
    /// <param name="messages">How many messages the group will take. The pause is that many times as long.</param>
    public long[] Take(VirtualTime now, int most, long messages = 1)
    {
        LeaveOutUntil(now - latenessMax);
        _due.Clear();
        for (; !HasEnded && _due.Count < most && NextDue <= now.Nanoseconds; _next = clock.Next())
            _due.Add(NextDue);
        _pauseEnds = _due.Count < most ? now + (Pause * messages) : now;
        return [.. _due];
    }

    /// <summary>Leaves out the transactions that were due before an instant.</summary>
    public void LeaveOutUntil(VirtualTime time)
    {
        if (HasEnded || NextDue >= time.Nanoseconds)
            return;
        Unsent += 1 + clock.SkipUntil(VirtualTime.Zero + (VirtualTime.Min(time, end) - start));
        _next = time < end ? clock.Next() : VirtualTime.Never;
    }
}
