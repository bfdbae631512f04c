using Akka.Actor;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>A timer of an actor. Setting it while it is running changes nothing.</summary>
internal sealed class ActorTimer
{
    private readonly IScheduler _scheduler;
    private readonly IActorRef _actor;
    private readonly Continuation _elapsed;

    /// <summary>Creates a timer that is not running.</summary>
    /// <param name="context">The actor, which must handle <see cref="Continuation"/>.</param>
    /// <param name="elapsed">What the actor does when the time has passed.</param>
    public ActorTimer(IActorContext context, Action elapsed)
    {
        _scheduler = context.System.Scheduler;
        _actor = context.Self;
        _elapsed = new Continuation(() =>
        {
            IsRunning = false;
            elapsed();
        });
    }

    /// <summary>Whether the timer is running.</summary>
    public bool IsRunning { get; private set; }

    /// <summary>Starts the timer.</summary>
    public void Set(Duration wait)
    {
        if (IsRunning)
            return;
        IsRunning = true;
        _scheduler.ScheduleTellOnce(wait.ToTimeSpan(), _actor, _elapsed, _actor);
    }
}
