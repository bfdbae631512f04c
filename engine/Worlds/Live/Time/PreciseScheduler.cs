using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Event;
using Aurigraph.Live.Threads;
using Aurigraph.Units;

namespace Aurigraph.Live.Time;

/// <summary>An Akka scheduler whose timers fire within about 0.1 ms of their time. Akka's own scheduler has ticks of 10 ms at best, too
/// coarse for heartbeats and for the age of batches. They fire on an <see cref="EventLoop"/>.</summary>
public sealed class PreciseScheduler : SchedulerBase, IDisposable
{
    private readonly ILoggingAdapter _log;

    /// <summary>Called by Akka.</summary>
    public PreciseScheduler(Config scheduler, ILoggingAdapter log)
        : base(scheduler, log)
    {
        _log = log;
        Loop = new EventLoop(scheduler.GetString("akka.scheduler.thread-name", "timers"));
    }

    /// <summary>The loop that fires the timers. It ends with the actor system.</summary>
    internal EventLoop Loop { get; }

    /// <inheritdoc/>
    public override TimeSpan MonotonicClock =>
        TimeSpan.FromTicks(Time.MonotonicClock.Instance.Now.Nanoseconds / TimeSpan.NanosecondsPerTick);

    /// <inheritdoc/>
    public override TimeSpan HighResMonotonicClock => MonotonicClock;

    /// <inheritdoc/>
    protected override DateTimeOffset TimeNow => DateTimeOffset.UtcNow;

    /// <inheritdoc/>
    public void Dispose() => Loop.Stop();

    /// <inheritdoc/>
    protected override void InternalScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef sender, ICancelable? cancelable) =>
        Arm(delay, () => receiver.Tell(message, sender), TimeSpan.Zero, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef sender, ICancelable? cancelable) =>
        Arm(initialDelay, () => receiver.Tell(message, sender), interval, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable? cancelable) =>
        Arm(delay, action, TimeSpan.Zero, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable? cancelable) =>
        Arm(delay, action.Run, TimeSpan.Zero, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleRepeatedly(TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable? cancelable) =>
        Arm(initialDelay, action, interval, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable? cancelable) =>
        Arm(initialDelay, action.Run, interval, cancelable);

    private void Arm(TimeSpan delay, Action action, TimeSpan interval, ICancelable? cancelable) =>
        new Timer(this, action, interval, cancelable).Arm(Time.MonotonicClock.Instance.Now + DurationOf(delay));

    private static Duration DurationOf(TimeSpan span) => new(span.Ticks * TimeSpan.NanosecondsPerTick);

    private sealed class Timer(PreciseScheduler scheduler, Action action, TimeSpan interval, ICancelable? cancelable) : IRunnable
    {
        private VirtualTime _due;

        public void Arm(VirtualTime due) => scheduler.Loop.PostAt(_due = due, this);

        public void Execute() => Run();

        public void Run()
        {
            if (cancelable is { IsCancellationRequested: true })
                return;
            if (interval > TimeSpan.Zero)
                Arm(_due + DurationOf(interval));
            try
            {
                action();
            }
            catch (Exception problem)
            {
                // A timer that fails must not stop the others.
                scheduler._log.Error(problem, "A timer failed.");
            }
        }
    }
}
