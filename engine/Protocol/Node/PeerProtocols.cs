using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Readiness;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>The protocols that a node runs beside ordering: readiness, protocol versions, the comparison of histories, and the filling of
/// gaps in archives. They see each message before the actors do, and each event before the world does.</summary>
public sealed class PeerProtocols : INetworkReceiver, INodeProbe
{
    private readonly INodeProbe _probe;
    private readonly INetworkReceiver _actors;
    private readonly GapFilling? _filling;
    private readonly ArchiveSupply? _supply;

    internal PeerProtocols(NodeSettings settings, NodePorts ports, PeerPorts peers, NodeLink link)
    {
        LedgerState recovered = ports.State.Recover() ?? LedgerState.Empty;
        (_probe, _actors) = (ports.Probe, link);
        Position = new PositionWatch(recovered.Applied, peers.Log);
        Voters = settings.IsValidator ? new VoterWatch(recovered, ports.Log) : null;
        if (peers.Folder is { } folder)
        {
            LogIndex committed = ports.Log.Recover().State?.ProtocolState?.Commit ?? LogIndex.Zero;
            _actors = History =
                new HistoryGuard(settings, folder, recovered.Applied, committed, link, peers.Log, ports.Clock) { Voters = Voters };
            Agreement = new NetworkAgreement(settings, ports, peers, folder, link, History);
        }
        if (peers.Archive is { } archive)
        {
            var lanes = new ArchiveLanes(peers.Lanes, ports.Network);
            link.Gaps = _filling = new GapFilling(settings, archive, lanes, ports.Clock, peers.Log, _probe);
            _supply = new ArchiveSupply(settings, archive, lanes, ports.Clock, peers.Log);
        }
        if (settings.Application is { } own)
        {
            var application = new ScheduledApplication(own, settings.Schedule);
            Calls = new CallWatch(application, settings.ApplyParallelism, settings.Slowdown, peers.Log, peers.CallMarks);
        }
        Readiness = new ReadinessWatch(settings, ports, peers.Lanes, Position, History, Voters) { Calls = Calls, Agreement = Agreement };
    }

    /// <summary>Knows where the node stands in consensus and in the log.</summary>
    public PositionWatch Position { get; }

    /// <summary>Knows who votes; null unless the node is a validator.</summary>
    public VoterWatch? Voters { get; }

    /// <summary>Decides whether clients should come here.</summary>
    public ReadinessWatch Readiness { get; }

    /// <summary>Compares histories; null without a data folder.</summary>
    public HistoryGuard? History { get; }

    /// <summary>Names a call that is stuck; null with the built-in application, whose calls have a bounded cost.</summary>
    public CallWatch? Calls { get; }

    /// <summary>Agrees on protocol versions, and must be told of each lane; null without a data folder.</summary>
    public NetworkAgreement? Agreement { get; }

    /// <summary>The work that the world must run off the node's loop, once the network has started.</summary>
    public IReadOnlyList<IChore> Chores => [.. new IChore?[] { Agreement, _filling, _supply, Calls }.OfType<IChore>()];

    /// <inheritdoc/>
    public bool WantsMessages => _probe.WantsMessages;

    /// <inheritdoc/>
    public bool WantsSentMessages => _probe.WantsSentMessages;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        History?.On(nodeEvent);
        Voters?.On(nodeEvent);
        Position.On(nodeEvent);
        _probe.On(nodeEvent);
    }

    /// <inheritdoc/>
    public void Receive(NodeId from, NetworkMessage message, TrafficClass trafficClass)
    {
        Position.Receive(from, message);
        Readiness.Receive(from, message);
        if (message is ArchiveRequest request && from.Role == NodeRole.Slim && _supply is not null)
            _supply.Take(from, request);
        else if (message is ArchivePart part)
            _filling?.Take(from, part);
        else if (message is not (CommitQuery or CommitReport))
            _actors.Receive(from, message, trafficClass);
    }

    /// <inheritdoc/>
    public void Drained(NodeId peer, TrafficClass trafficClass) => _actors.Drained(peer, trafficClass);
}
