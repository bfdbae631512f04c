using Akka.Actor;
using Akka.Cluster;
using Aurigraph.Runs.Jobs;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>Founds the cluster, admits workers of its own build, and tells the board who comes and goes. It stops when the cluster removes
/// it, or when all workers have answered its goodbye.</summary>
internal sealed class CoordinatorActor : ReceiveActor
{
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly Dictionary<Address, Enlisted> _workers = [];
    private readonly HashSet<Address> _members = [];
    private readonly string _incarnation = Guid.NewGuid().ToString("N");
    private readonly JobBoard _board;
    private readonly ClusterSettings _settings;
    private Address? _lastRefused;
    private bool _isClosing;

    public CoordinatorActor(JobBoard board, ClusterSettings settings)
    {
        (_board, _settings) = (board, settings);
        Receive<string>(text => Hear(Signal.Read(text)));
        Receive<ClusterEvent.IMemberEvent>(change => Track(change.Member));
        Receive<Terminated>(ended =>
        {
            if (_workers.FirstOrDefault(w => w.Value.Link.Equals(ended.ActorRef)).Key is { } address)
                Remove(address, isLost: true);
        });
        Receive<Close>(_ =>
        {
            _isClosing = true;
            foreach (Enlisted worker in _workers.Values)
                worker.Actor.Tell(Say(SignalKind.Goodbye));
            StopIfClosed();
        });
    }

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        _cluster.Join(_cluster.SelfAddress);
    }

    protected override void PostStop()
    {
        foreach (Enlisted worker in _workers.Values)
            _board.Remove(worker.Name, isLost: true);
    }

    protected override SupervisorStrategy SupervisorStrategy() => LinkActor.Stopping(_settings.Log);

    private void Hear(Signal? signal)
    {
        Address from = Sender.Path.Address;
        if (signal?.Kind == SignalKind.Goodbye && _workers.GetValueOrDefault(from)?.Actor.Equals(Sender) == true)
            Remove(from, isLost: false);
        // Before the cluster is founded, it would ignore a worker that tries to join.
        else if (signal?.Kind == SignalKind.Hello && !_isClosing && _members.Contains(_cluster.SelfAddress))
            Greet(signal, from);
    }

    private void Greet(Signal hello, Address from)
    {
        string name = $"{hello.Name} at {from.Host}:{from.Port}";
        if (hello.Build != _settings.Build)
        {
            if (from != _lastRefused)
                _settings.Log($"Refused worker {name}: it has version {hello.Build}, and this coordinator has {_settings.Build}.");
            _lastRefused = from;
            Sender.Tell(Say(SignalKind.Refused));
            return;
        }
        // A worker was started again on the same port.
        if (_workers.GetValueOrDefault(from)?.Actor.Equals(Sender) == false)
            Remove(from, isLost: true);
        if (!_members.Contains(from))
        {
            Sender.Tell(Say(SignalKind.Invited));
            return;
        }
        if (!_workers.TryGetValue(from, out Enlisted? worker))
            _workers.Add(from, worker = Enlist(name, hello.Slots));
        worker.Link.Tell(Sender.Path / LinkActor.OfWorker);
        Sender.Tell(Say(SignalKind.Enlisted), worker.Link);
    }

    private Enlisted Enlist(string name, int slots)
    {
        Action<string> received = text => _board.Complete(name, JobJson.Read<Completion>(text));
        IActorRef link = Context.Watch(Context.ActorOf(Props.Create<LinkActor>(received)));
        _board.Enlist(name, slots, assignment => link.Tell(JobJson.Write(assignment), ActorRefs.NoSender));
        _settings.Log($"Worker {name} joined and runs {Counted.Of(slots, "job")} at a time.");
        return new Enlisted(name, Sender, link);
    }

    private void Track(Member member)
    {
        if (member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up)
            _members.Add(member.Address);
        else if (member.Address == _cluster.SelfAddress)
            Context.Stop(Self);
        else
            Remove(member.Address, isLost: true);
    }

    private void Remove(Address address, bool isLost)
    {
        _members.Remove(address);
        if (!_workers.Remove(address, out Enlisted? worker))
            return;
        _cluster.Down(address);
        Context.Stop(worker.Link);
        int jobs = _board.Remove(worker.Name, isLost);
        if (!_isClosing)
            _settings.Log($"Worker {worker.Name} {(isLost ? "was lost" : "left")}; {Counted.Of(jobs, "job")} will run again.");
        StopIfClosed();
    }

    private void StopIfClosed()
    {
        if (_isClosing && _workers.Count == 0)
            Context.Stop(Self);
    }

    private string Say(SignalKind kind) => new Signal(kind, _incarnation, _settings.Build).Write();

    /// <summary>Tells the actor to say goodbye to all workers.</summary>
    public sealed record Close;

    private sealed record Enlisted(string Name, IActorRef Actor, IActorRef Link);
}
