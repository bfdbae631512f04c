using Akka.Actor;
using Akka.Event;

namespace Aurigraph.Simulation.Actors;

/// <summary>Counts dead letters, unhandled messages and errors on Akka's event stream. It has no mailbox, so counting costs no kernel
/// event.</summary>
internal sealed class EventStreamWatch : MinimalActorRef
{
    private readonly ExtendedActorSystem _system;

    /// <summary>Subscribes to the event stream of a system.</summary>
    public EventStreamWatch(ExtendedActorSystem system)
    {
        _system = system;
        Path = system.Provider.RootPath / "event-stream-watch";
        system.EventStream.Subscribe(this, typeof(DeadLetter));
        system.EventStream.Subscribe(this, typeof(UnhandledMessage));
        system.EventStream.Subscribe(this, typeof(Error));
    }

    /// <inheritdoc/>
    public override ActorPath Path { get; }

    /// <inheritdoc/>
    public override IActorRefProvider Provider => _system.Provider;

    /// <summary>Dead letters so far.</summary>
    public long DeadLetterCount { get; private set; }

    /// <summary>The first dead letter as text; null when there was none.</summary>
    public string? FirstDeadLetter { get; private set; }

    /// <summary>Unhandled messages so far.</summary>
    public long UnhandledCount { get; private set; }

    /// <summary>Errors so far.</summary>
    public long ErrorCount { get; private set; }

    /// <summary>The first error; null when there was none.</summary>
    public Error? FirstError { get; private set; }

    /// <summary>An exception that is about to be reported, and that does not count as an error; null for none.</summary>
    public Exception? Expected { get; set; }

    /// <inheritdoc/>
    protected override void TellInternal(object message, IActorRef sender)
    {
        switch (message)
        {
            case DeadLetter letter:
                DeadLetterCount++;
                FirstDeadLetter ??= $"{letter.Message.GetType().Name} from {letter.Sender.Path} to {letter.Recipient.Path}";
                break;
            case UnhandledMessage:
                UnhandledCount++;
                break;
            case Error error when Expected is null || error.Cause?.GetBaseException() != Expected:
                ErrorCount++;
                FirstError ??= error;
                break;
        }
    }
}
