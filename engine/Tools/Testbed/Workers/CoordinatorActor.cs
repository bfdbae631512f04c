using Akka.Actor;
using Akka.Cluster;

namespace Aurigraph.Testbed.Workers;

/// <summary>Founds the cluster, admits workers of its own build and of the roster's role, and tells the roster who comes and goes. It
/// stops when the cluster removes it, or when all workers have answered its goodbye.</summary>
internal sealed class CoordinatorActor : ReceiveActor
{
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly Dictionary<Address, Enlisted> _workers = [];
    private readonly HashSet<Address> _members = [];
    private readonly string _incarnation = Guid.NewGuid().ToString("N");
    private readonly IRoster _roster;
    private readonly ClusterSettings _settings;
    private Address? _lastRefused;
    private bool _isClosing;

    public CoordinatorActor(IRoster roster, ClusterSettings settings)
    {
        (_roster, _settings) = (roster, settings);
        Receive<string>(text => Hear(Signal.Read(text)));
        Receive<ClusterEvent.IMemberEvent>(change => Track(change.Member));
        Receive<Terminated>(ended =>
        {
            if (_workers.FirstOrDefault(w => w.Value.LinkActor.Equals(ended.ActorRef)).Key is { } address)
                Remove(address, Departure.Lost);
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
            Dismiss(worker, Departure.Lost);
    }

    protected override SupervisorStrategy SupervisorStrategy() => LinkActor.Stopping(_settings.Log);

    private void Hear(Signal? signal)
    {
        Address from = Sender.Path.Address;
        if (signal?.Kind == SignalKind.Goodbye && _workers.GetValueOrDefault(from)?.Actor.Equals(Sender) == true)
            Remove(from, Departure.Left);
        // Before the cluster is founded, it would ignore a worker that tries to join.
        else if (signal?.Kind == SignalKind.Hello && !_isClosing && _members.Contains(_cluster.SelfAddress))
            Greet(signal, from);
    }

    private void Greet(Signal hello, Address from)
    {
        // A worker was started again on the same port.
        if (_workers.GetValueOrDefault(from)?.Actor.Equals(Sender) == false)
            Remove(from, Departure.Lost);
        if (!_workers.ContainsKey(from))
            Consider(new Applicant($"{hello.Name} at {from.Host}:{from.Port}", $"{from.Host}", hello.Slots, hello.Host), hello.Build, from);
        if (!_workers.TryGetValue(from, out Enlisted? worker))
            return;
        worker.LinkActor.Tell(Sender.Path / LinkActor.OfWorker);
        Sender.Tell(Say(SignalKind.Enlisted), worker.LinkActor);
    }

    /// <summary>Takes a worker one step further: it is invited, joins the cluster, and is enlisted with its next hello.</summary>
    private void Consider(Applicant applicant, string build, Address from)
    {
        if (build != _settings.Build)
        {
            Refuse(applicant, Signal.OtherBuild(applicant.Host, build, _settings.Build), from);
            return;
        }
        if (applicant.Role != _roster.Role)
        {
            Sender.Tell(Say(SignalKind.OtherRole));
            return;
        }
        Admission admission = _roster.Judge(applicant);
        if (admission.IsDeferred)
            return;
        if (admission.Refusal is { } reason)
            Refuse(applicant, reason, from);
        else if (_members.Contains(from))
            Enlist(applicant, from);
        else
            Sender.Tell(Say(SignalKind.Invited));
    }

    private void Refuse(Applicant applicant, string reason, Address from)
    {
        Sender.Tell(Say(SignalKind.Refused, reason));
        if (from != _lastRefused)
            _settings.Log($"Refused worker {applicant.Name}. {reason}");
        _lastRefused = from;
        _roster.NoteRefusal(applicant, reason);
        // It may have joined before there was a reason to refuse it.
        if (_members.Remove(from))
            _cluster.Down(from);
    }

    private void Enlist(Applicant applicant, Address from)
    {
        var link = new MemberLink(_roster.Role);
        _roster.Enlist(applicant, link);
        _workers.Add(from, new Enlisted(applicant, Sender, link, Context.Watch(Context.ActorOf(Props.Create<LinkActor>(link)))));
    }

    private void Track(Member member)
    {
        if (member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up)
            _members.Add(member.Address);
        else if (member.Address == _cluster.SelfAddress)
            Context.Stop(Self);
        else
            Remove(member.Address, Departure.Lost);
    }

    private void Remove(Address address, Departure departure)
    {
        _members.Remove(address);
        if (!_workers.Remove(address, out Enlisted? worker))
            return;
        _cluster.Down(address);
        Dismiss(worker, departure);
        StopIfClosed();
    }

    private void Dismiss(Enlisted worker, Departure departure)
    {
        worker.Link.End(departure == Departure.Left ? "its worker was stopped" : "the cluster has removed it");
        _roster.Dismiss(worker.Applicant, _isClosing ? Departure.Released : departure);
    }

    private void StopIfClosed()
    {
        if (_isClosing && _workers.Count == 0)
            Context.Stop(Self);
    }

    private string Say(SignalKind kind, string? reason = null) =>
        new Signal(kind, _incarnation, _settings.Build) { Reason = reason }.Write();

    /// <summary>Tells the actor to say goodbye to all workers.</summary>
    public sealed record Close;

    private sealed record Enlisted(Applicant Applicant, IActorRef Actor, MemberLink Link, IActorRef LinkActor);
}
