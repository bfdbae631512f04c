using Akka.Actor;

namespace Aurigraph.Node.Readiness;

/// <summary>Has a <see cref="ReadinessWatch"/> ask at its pace. It runs on the node's loop, so a node whose loop hangs is not
/// ready.</summary>
internal sealed class ReadinessActor : UntypedActor
{
    private readonly ReadinessWatch _watch;
    private readonly ActorTimer _timer;

    public ReadinessActor(ReadinessWatch watch) => (_watch, _timer) = (watch, new ActorTimer(Context, Ask));

    /// <inheritdoc/>
    protected override void PreStart() => Ask();

    /// <inheritdoc/>
    protected override void OnReceive(object message)
    {
        if (message is Continuation next)
            next.Run();
        else
            Unhandled(message);
    }

    private void Ask() => _timer.Set(_watch.Ask());
}
