using Akka.Actor;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Actors;

/// <summary>A timer of <see cref="VirtualScheduler"/>. Fires once, or at a fixed rate until cancelled.</summary>
internal abstract class ScheduledEvent : IKernelEvent
{
    private readonly Kernel _kernel;
    private readonly Duration _interval;
    private readonly ICancelable? _cancelable;

    /// <summary>Creates a timer. With an interval of zero it fires once.</summary>
    protected ScheduledEvent(Kernel kernel, TimeSpan interval, ICancelable? cancelable)
    {
        _kernel = kernel;
        _interval = new Duration(interval.Ticks * TimeSpan.NanosecondsPerTick);
        _cancelable = cancelable;
    }

    /// <inheritdoc/>
    public void Fire(long argument)
    {
        if (_cancelable is { IsCancellationRequested: true })
            return;
        if (_interval > Duration.Zero)
            _kernel.PostAfter(_interval, this);
        Happen();
    }

    /// <summary>Runs the scheduled action.</summary>
    protected abstract void Happen();
}

/// <summary>A timer that sends a message.</summary>
internal sealed class ScheduledTell : ScheduledEvent
{
    private readonly ICanTell _receiver;
    private readonly object _message;
    private readonly IActorRef _sender;

    public ScheduledTell(Kernel kernel, TimeSpan interval, ICancelable? cancelable, ICanTell receiver, object message, IActorRef sender)
        : base(kernel, interval, cancelable)
    {
        _receiver = receiver;
        _message = message;
        _sender = sender;
    }

    /// <inheritdoc/>
    protected override void Happen() => _receiver.Tell(_message, _sender);
}

/// <summary>A timer that calls an action.</summary>
internal sealed class ScheduledAction : ScheduledEvent
{
    private readonly Action _action;

    public ScheduledAction(Kernel kernel, TimeSpan interval, ICancelable? cancelable, Action action)
        : base(kernel, interval, cancelable) => _action = action;

    /// <inheritdoc/>
    protected override void Happen() => _action();
}
