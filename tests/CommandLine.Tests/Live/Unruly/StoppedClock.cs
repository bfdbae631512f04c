using System.Collections.Concurrent;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>A clock whose time stands still, and whose timers fire only when the test says so.</summary>
internal sealed class StoppedClock : TimeProvider
{
    private readonly ConcurrentDictionary<Timer, TimeSpan> _due = [];

    public override long GetTimestamp() => 1;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        Timer timer = new(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Fires the timers that are set to a time.</summary>
    public void Fire(TimeSpan time)
    {
        foreach ((Timer timer, _) in _due.Where(set => set.Value == time))
            timer.Fire();
    }

    private sealed class Timer(StoppedClock clock, Action fire) : ITimer
    {
        public void Fire() => fire();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            clock._due[this] = dueTime;
            return true;
        }

        public void Dispose() => clock._due.TryRemove(this, out _);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
