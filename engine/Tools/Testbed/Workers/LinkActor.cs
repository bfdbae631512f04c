using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Delivery;
using Akka.Remote;
using Akka.Util;
using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>Carries the texts of a <see cref="MemberLink"/>. Tell it the path of the other end until they are connected. Akka.Delivery
/// resends what is lost, drops duplicates, and cuts long texts into chunks, so that heartbeats pass between them.
/// <para>The actor and its link end together: when the other process has ended or is silent for too long, or if any part fails.</para>
/// </summary>
internal sealed class LinkActor : ReceiveActor, IWithTimers
{
    /// <summary>Name of the worker's end.</summary>
    public const string OfWorker = "link";

    private const string Producer = "producer";

    /// <summary>Akka.Delivery has up to 50 chunks under way, and sends them all again when it gets no confirmation. They must be small,
    /// or these repeats would fill a slow network.</summary>
    private const int ChunkBytes = 16_000;

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(3);

    private readonly MemberLink _link;
    private readonly IActorRef _consumer;
    private Address? _other;
    private bool _isConnected;

    /// <summary>Starts the flows of both directions.</summary>
    public LinkActor(MemberLink link)
    {
        _link = link;
        IActorRef producer = Context.Watch(Context.ActorOf(ProducerController.Create<string>(Context, Self.Path.Name, Option<Props>.None,
            ProducerController.Settings.Create(Context.System) with { ChunkLargeMessagesBytes = ChunkBytes }), Producer));
        _consumer = Context.Watch(Context.ActorOf(ConsumerController.Create<string>(Context, Option<IActorRef>.None)));
        producer.Tell(new ProducerController.Start<string>(Self));
        _consumer.Tell(new ConsumerController.Start<string>(Self));

        Receive<ActorPath>(_ => !_isConnected, Seek);
        Receive<ActorIdentity>(found => !_isConnected && found.Subject is not null, found => Connect(found.Subject));
        Receive<ProducerController.RequestNext<string>>(request => link.Demand(request.SendNextTo));
        Receive<ConsumerController.Delivery<string>>(delivery =>
        {
            link.Deliver(delivery.Message);
            delivery.ConfirmTo.Tell(ConsumerController.Confirmed.Instance);
        });
        Receive<AssociationEvent>(change => change.RemoteAddress == _other, change => _ = EndIfDeadAsync(link, change.RemoteAddress));
        Receive<CheckSilence>(check => link.Silence >= check.Patience,
            check => link.End($"it did not answer for {NumberFormat.Span(check.Patience.Seconds)}"));
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The strategy of a link's parent: a restarted link would have forgotten what it still has to send.</summary>
    public static SupervisorStrategy Stopping(Action<string> log) => new OneForOneStrategy(problem =>
    {
        log($"A link between the coordinator and a worker failed: {problem.Message}");
        return Directive.Stop;
    });

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(DisassociatedEvent));
        Context.System.EventStream.Subscribe(Self, typeof(AssociationErrorEvent));
        _ = _link.Ended.PipeTo(Self, success: _ => PoisonPill.Instance);
    }

    protected override void PostStop()
    {
        Context.System.EventStream.Unsubscribe(Self);
        _link.End();
    }

    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Escalate);

    /// <summary>Akka.Remote reports a cut and a dead process alike. Only in the second case does the machine refuse a connection.</summary>
    private static async Task EndIfDeadAsync(MemberLink link, Address other)
    {
        var address = IPEndPoint.Parse($"{other.Host}:{other.Port}");
        using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        using var limit = new CancellationTokenSource(ProbeTimeout);
        try
        {
            await socket.ConnectAsync(address, limit.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            if (failure is SocketException { SocketErrorCode: SocketError.ConnectionRefused })
                link.End();
        }
    }

    private void Seek(ActorPath other)
    {
        if (_other is null && _link.Patience is { } patience)
        {
            _link.NoteHeard(MonotonicClock.Instance.Now);
            Timers.StartPeriodicTimer(nameof(CheckSilence), new CheckSilence(patience), TimeSpan.FromSeconds(1));
        }
        _other = other.Address;
        Context.ActorSelection(other / Producer).Tell(new Identify(Producer));
    }

    private void Connect(IActorRef producer)
    {
        _isConnected = true;
        _consumer.Tell(new ConsumerController.RegisterToProducerController<string>(producer));
    }

    private sealed record CheckSilence(Duration Patience);
}
