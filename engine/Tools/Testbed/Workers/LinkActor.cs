using Akka.Actor;
using Akka.Delivery;
using Akka.Util;

namespace Aurigraph.Testbed.Workers;

/// <summary>One end of the link between the coordinator and a worker. Tell it the path of the other end until they are connected, and the
/// texts to send. Akka.Delivery resends what is lost, drops duplicates, and cuts long texts into chunks, so that heartbeats pass between
/// them. The actor stops if any part of it fails.</summary>
internal sealed class LinkActor : ReceiveActor
{
    /// <summary>Name of the worker's end.</summary>
    public const string OfWorker = "link";

    private const string Producer = "producer";

    /// <summary>Half of a frame of Akka.Remote.</summary>
    private const int ChunkBytes = 64_000;

    // Holds at most one text for each slot of the worker.
    private readonly Queue<string> _unsent = new();
    private IActorRef? _demand;
    private bool _isConnected;

    /// <summary>Starts the flows of both directions.</summary>
    /// <param name="received">Receives each text of the other end once.</param>
    public LinkActor(Action<string> received)
    {
        IActorRef producer = Context.Watch(Context.ActorOf(ProducerController.Create<string>(Context, Self.Path.Name, Option<Props>.None,
            ProducerController.Settings.Create(Context.System) with { ChunkLargeMessagesBytes = ChunkBytes }), Producer));
        IActorRef consumer = Context.Watch(Context.ActorOf(ConsumerController.Create<string>(Context, Option<IActorRef>.None)));
        producer.Tell(new ProducerController.Start<string>(Self));
        consumer.Tell(new ConsumerController.Start<string>(Self));

        Receive<ActorPath>(_ => !_isConnected, other => Context.ActorSelection(other / Producer).Tell(new Identify(Producer)));
        Receive<ActorIdentity>(found => !_isConnected && found.Subject is not null, found =>
        {
            _isConnected = true;
            consumer.Tell(new ConsumerController.RegisterToProducerController<string>(found.Subject));
        });
        Receive<string>(text =>
        {
            _unsent.Enqueue(text);
            Send();
        });
        Receive<ProducerController.RequestNext<string>>(request =>
        {
            _demand = request.SendNextTo;
            Send();
        });
        Receive<ConsumerController.Delivery<string>>(delivery =>
        {
            received(delivery.Message);
            delivery.ConfirmTo.Tell(ConsumerController.Confirmed.Instance);
        });
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    /// <summary>The strategy of a link's parent: a restarted link would have forgotten what it still has to send.</summary>
    public static SupervisorStrategy Stopping(Action<string> log) => new OneForOneStrategy(problem =>
    {
        log($"A link between the coordinator and a worker failed: {problem.Message}");
        return Directive.Stop;
    });

    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Escalate);

    private void Send()
    {
        if (_demand is null || !_unsent.TryDequeue(out string? text))
            return;
        _demand.Tell(text);
        _demand = null;
    }
}
