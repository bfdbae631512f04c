namespace Aurigraph.Live.Tests.Endpoints;

/// <summary>A clock that the test advances. Its timers fire in <see cref="Advance"/>, each at most once for a call. Thread-safe.</summary>
internal sealed class ManualClock : TimeProvider
{
    private readonly Lock _gate = new();
    private readonly Dictionary<ManualTimer, (long DueTicks, TimeSpan Period)> _timers = [];
    private long _now = 1_000;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Interlocked.Read(ref _now);

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddTicks(GetTimestamp());

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ManualTimer timer = new(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Whether a timer is due in exactly this time.</summary>
    public bool HasTimerIn(TimeSpan time)
    {
        lock (_gate)
            return _timers.Values.Any(timer => timer.DueTicks == _now + time.Ticks);
    }

    public void Advance(TimeSpan time)
    {
        ManualTimer[] due;
        lock (_gate)
        {
            long now = Interlocked.Add(ref _now, time.Ticks);
            due = [.. _timers.Where(t => t.Value.DueTicks <= now).OrderBy(t => t.Value.DueTicks).Select(t => t.Key)];
            foreach (ManualTimer timer in due)
            {
                TimeSpan period = _timers[timer].Period;
                Set(timer, period > TimeSpan.Zero ? period : Timeout.InfiniteTimeSpan, period);
            }
        }
        Array.ForEach(due, timer => timer.Fire());
    }

    private void Set(ManualTimer timer, TimeSpan dueTime, TimeSpan period)
    {
        lock (_gate)
        {
            if (dueTime == Timeout.InfiniteTimeSpan)
                _timers.Remove(timer);
            else
                _timers[timer] = (_now + dueTime.Ticks, period);
        }
    }

    private sealed class ManualTimer(ManualClock clock, Action callback) : ITimer
    {
        public void Fire() => callback();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            clock.Set(this, dueTime, period);
            return true;
        }

        public void Dispose() => Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
