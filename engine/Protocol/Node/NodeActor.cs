using System.Reflection;
using Akka.Actor;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Batching;
using Aurigraph.Node.Consensus;
using Aurigraph.Node.Dissemination;
using Aurigraph.Node.Events;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Readiness;
using Aurigraph.Node.Streaming;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>Runs one incarnation of a node: creates and supervises the actors for its role. If one of them fails, the whole node stops and
/// the probe gets the reason. Nothing is restarted in place, since the fault may be in memory.</summary>
internal sealed class NodeActor : UntypedActor
{
    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly NodeLink _link;
    private readonly NetworkAgreement? _agreement;

    public NodeActor(NodeSettings settings, NodePorts ports, NodeLink link, PeerProtocols? peers)
    {
        _settings = settings;
        _ports = ports;
        _link = link;
        _agreement = peers?.Agreement;
        if (settings.IsOrigin)
        {
            link.Origin = Context.ActorOf(Actors.Of(() => new OriginActor(settings, ports, link)), "origin");
            IActorRef batching = Context.ActorOf(
                Actors.Of(() => new BatchingActor(settings, ports, link.Origin) { Progress = link.Progress }), "batching");
            link.Batching = batching;
            var room = new AdmissionRoom(settings.Self, settings.Origin, ports.Memory);
            var version = new VersionWait(() => _agreement?.AllowsTransactions ?? true, settings.Constants);
            link.Admission = Context.ActorOf(
                Actors.Of(() => new AdmissionActor(settings, ports, room, batching) { Version = version }), "admission");
            link.Mempool = room; // Last, because other threads submit as soon as they find room.
        }
        if (settings.IsValidator)
            StartValidator(ports.Log.DiskGeneration);
        else if (settings.Subscribers.Contains(settings.Self) && settings.Follow != StreamContent.None)
            link.StreamSubscriber = Context.ActorOf(Actors.Of(() => new StreamSubscriberActor(settings, ports, link)), "observer");
        if (peers?.Readiness is { } readiness)
            Context.ActorOf(Actors.Of(() => new ReadinessActor(readiness)), "readiness");
    }

    /// <inheritdoc/>
    protected override SupervisorStrategy SupervisorStrategy() => new AllForOneStrategy(Decide);

    /// <inheritdoc/>
    protected override void OnReceive(object message)
    {
        if (message is not DiskGeneration founded)
        {
            Unhandled(message);
            return;
        }
        StartValidator(founded);
        _agreement?.Wake();
    }

    /// <summary>Starts the validator once the founders of its cluster are known; until then, starts the search for them.</summary>
    private void StartValidator(DiskGeneration diskGeneration)
    {
        NodeSettings settings = _settings with { DiskGeneration = diskGeneration };
        if (settings.MayGrow && diskGeneration.Founders is [])
        {
            // The oldest folders name no founders. Record them now, before a scenario with more validators can change the quorum.
            DiskGeneration named = diskGeneration with { Founders = [.. settings.Configuration.Voters.Select(v => new Founder(v, 0))] };
            _ports.Log.SaveDiskGeneration(named, Self, named);
        }
        else if (diskGeneration.IsFounded)
            _link.Open(Context.ActorOf(Actors.Of(() => new ReplicaActor(settings, _ports, _link)), "replica"));
        else
            _link.Founding = Context.ActorOf(Actors.Of(() => new FoundingActor(settings, _ports, _link, diskGeneration)), "founding");
    }

    private Directive Decide(Exception cause)
    {
        _ports.Probe.On(new NodeFailed(_settings.Self, Reason(cause)));
        return Directive.Stop;
    }

    /// <summary>Unwraps exceptions thrown while an actor was created.</summary>
    private static Exception Reason(Exception cause)
    {
        for (Exception? inner = cause; inner is not null; inner = inner.InnerException)
        {
            if (inner is InvariantException)
                return inner;
        }
        Exception reason = cause;
        while (reason is ActorInitializationException or TargetInvocationException && reason.InnerException is { } inner)
            reason = inner;
        return reason;
    }
}
