using Akka.Actor;
using Akka.Cluster;

namespace Aurigraph.Testbed.Workers;

/// <summary>Greets the coordinator, joins its cluster when invited, and connects the link. It says goodbye when it is stopped.</summary>
internal sealed class WorkerActor : ReceiveActor, IWithTimers
{
    /// <summary>Hellos in a row after which the worker gives up, unless its link has a patience of its own. Between members, the
    /// split-brain resolver decides sooner.</summary>
    private const int UnansweredMax = 20;

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly WorkerSession _session;
    private readonly ActorSelection _coordinator;
    private readonly IActorRef _link;
    private string? _incarnation;
    private int _unanswered;

    public WorkerActor(WorkerSession session)
    {
        _session = session;
        _coordinator = Context.ActorSelection(new RootActorPath(session.Coordinator) / "user" / MemberSystems.Coordinator);
        _link = Context.Watch(Context.ActorOf(Props.Create<LinkActor>(session.Link), LinkActor.OfWorker));

        Receive<Tick>(_ => Greet());
        Receive<string>(text => Hear(Signal.Read(text)));
        Receive<ClusterEvent.IMemberEvent>(change => Track(change.Member));
        Receive<Terminated>(_ => _session.GiveUp());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        Timers.StartPeriodicTimer(nameof(Tick), new Tick(), TimeSpan.Zero, TimeSpan.FromSeconds(1));
    }

    protected override void PreRestart(Exception reason, object message) => _session.End.TrySetException(reason);

    protected override void PostStop()
    {
        // After a failure, the coordinator has to count the loss against the jobs, or they could be tried for ever.
        if (_session.End.Task is not { IsCompletedSuccessfully: true, Result: SessionEnd.Lost })
            Say(SignalKind.Goodbye);
    }

    protected override SupervisorStrategy SupervisorStrategy() => LinkActor.Stopping(_session.Settings.Log);

    private void Greet()
    {
        _unanswered++;
        bool linkDecides = _session.IsEnlisted && _session.Link.Patience is not null;
        bool hasWaitedInVain = _incarnation is null && _unanswered > _session.Settings.Wait.TotalSeconds + 1;
        if (hasWaitedInVain || (_unanswered > UnansweredMax && !linkDecides))
            _session.GiveUp();
        else
            Say(SignalKind.Hello);
    }

    private void Hear(Signal? signal)
    {
        switch (signal?.Kind)
        {
            case SignalKind.Invited or SignalKind.Refused or SignalKind.OtherRole when _session.IsEnlisted:
                _session.GiveUp(); // The coordinator has removed this worker, or is a new one.
                break;
            case SignalKind.Refused:
                _session.NoteRefusal(signal);
                break;
            case SignalKind.OtherRole:
                _session.End.TrySetResult(SessionEnd.OtherRole);
                break;
            case SignalKind.Goodbye:
                _session.End.TrySetResult(SessionEnd.Finished);
                break;
            case SignalKind.Invited or SignalKind.Enlisted when _incarnation is null:
                _incarnation = signal.Name;
                _cluster.Join(_session.Coordinator);
                break;
            case not null when signal.Name != _incarnation:
                _session.GiveUp(); // The coordinator is a new one.
                break;
            case SignalKind.Enlisted:
                _session.NoteEnlistment();
                _unanswered = 0;
                _link.Tell(Sender.Path);
                break;
        }
    }

    private void Track(Member member)
    {
        if (member.UniqueAddress != _cluster.SelfUniqueAddress && member.Address != _session.Coordinator)
            return;
        if (member.Status is MemberStatus.Down or MemberStatus.Removed)
            _session.GiveUp();
        else
            Say(SignalKind.Hello); // Saves the wait for the next tick.
    }

    private void Say(SignalKind kind) => _coordinator.Tell(_session.SignalOf(kind).Write(), Self);

    private sealed record Tick;
}
