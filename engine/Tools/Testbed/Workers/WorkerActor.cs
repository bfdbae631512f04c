using Akka.Actor;
using Akka.Cluster;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Testbed.Workers;

/// <summary>Greets the coordinator, joins its cluster when invited, and answers assignments. It says goodbye when it is stopped.</summary>
internal sealed class WorkerActor : ReceiveActor, IWithTimers
{
    /// <summary>Hellos in a row after which the worker gives up. Between members, the split-brain resolver decides sooner.</summary>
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
        IActorRef self = Self;
        Action<string> received = text => self.Tell(JobJson.Read<Assignment>(text));
        _link = Context.Watch(Context.ActorOf(Props.Create<LinkActor>(received), LinkActor.OfWorker));

        Receive<Tick>(_ => Greet());
        Receive<string>(text => Hear(Signal.Read(text)));
        Receive<ClusterEvent.IMemberEvent>(change => Track(change.Member));
        Receive<Assignment>(Run);
        Receive<Completion>(completion => _link.Tell(JobJson.Write(completion)));
        Receive<Terminated>(_ => _session.GiveUp());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private string Place => $"{_session.Coordinator.Host}:{_session.Coordinator.Port}";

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

    private void Run(Assignment assignment) => _ = _session.RunAsync(assignment).PipeTo(Self);

    private void Greet()
    {
        if (++_unanswered > UnansweredMax || (_incarnation is null && _unanswered > _session.Settings.Wait.TotalSeconds + 1))
            _session.GiveUp();
        else
            Say(SignalKind.Hello);
    }

    private void Hear(Signal? signal)
    {
        switch (signal?.Kind)
        {
            case SignalKind.Refused:
                _session.End.TrySetException(new ClusterException($"The coordinator at {Place} refused worker {_session.Name}: the worker "
                    + $"has version {_session.Settings.Build}, and the coordinator has {signal.Build}. Install the same package on both."));
                break;
            case SignalKind.Goodbye:
                _session.End.TrySetResult(SessionEnd.Finished);
                break;
            case SignalKind.Invited or SignalKind.Enlisted when _incarnation is null:
                _incarnation = signal.Name;
                _cluster.Join(_session.Coordinator);
                break;
            case SignalKind.Invited when _session.IsEnlisted:
            case not null when signal.Name != _incarnation:
                _session.GiveUp(); // The coordinator has removed this worker, or is a new one.
                break;
            case SignalKind.Enlisted:
                if (!_session.IsEnlisted)
                    _session.Settings.Log($"Worker {_session.Name} joined the coordinator at {Place}.");
                (_session.IsEnlisted, _unanswered) = (true, 0);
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

    private void Say(SignalKind kind) =>
        _coordinator.Tell(new Signal(kind, _session.Name, _session.Settings.Build, _session.Runner.Slots).Write(), Self);

    private sealed record Tick;
}
