using Akka.Actor;

namespace Aurigraph.Simulation.Time;

/// <summary>An event that sends an actor the completion of work that it asked for. It fires at most once, and then returns to its
/// pool.</summary>
internal sealed class TellEvent(Pool<TellEvent> pool) : IKernelEvent
{
    private IActorRef? _receiver;
    private object? _message;
    private IKernelEvent? _before;

    /// <summary>Takes an event from a pool.</summary>
    /// <param name="pool">The pool.</param>
    /// <param name="receiver">The actor.</param>
    /// <param name="message">The message.</param>
    /// <param name="before">Fires before the message is sent; may be null.</param>
    public static TellEvent From(Pool<TellEvent> pool, IActorRef receiver, object message, IKernelEvent? before = null)
    {
        TellEvent tell = pool.TryTake() ?? new TellEvent(pool);
        (tell._receiver, tell._message, tell._before) = (receiver, message, before);
        return tell;
    }

    /// <inheritdoc/>
    public void Fire(long argument)
    {
        _before?.Fire(argument);
        _receiver!.Tell(_message, ActorRefs.NoSender);
        (_receiver, _message) = (null, null);
        pool.Return(this);
    }
}
