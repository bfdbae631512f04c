using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Gateway;

/// <summary>Chooses the node for each submission, as the gateway of a rollout does. Clients of gRPC follow their
/// <see cref="GrpcConnections"/>. Other clients take the remaining nodes in turn while their own node is out.</summary>
internal sealed class Failover
{
    private readonly IClientClock _time;
    private readonly IClientNetwork _network;
    private readonly Backend[] _backends;
    private readonly Dictionary<NodeId, Backend> _byId;
    private readonly GrpcConnections? _connections;
    private readonly Duration _interval;

    /// <summary>The gateway sends each HTTP request to the next node. That changes no rate of an open load, but clients that wait for
    /// their answers all end up at a node that gives none.</summary>
    private readonly bool _spreadsRequests;

    private int _turn;

    private Failover(IClientClock time, IClientNetwork network, IEnumerable<NodeId> nodes, ExperimentDefinition experiment)
    {
        (Workload workload, double slowdown) = (experiment.Workload, experiment.Live.Slowdown);
        (_time, _network, _interval) = (time, network, GatewayChecks.Interval * slowdown);
        _backends = [.. nodes.Select(node => new Backend(node, time, network, slowdown))];
        _byId = _backends.ToDictionary(backend => backend.Node);
        _spreadsRequests = workload is { Protocol: ClientProtocol.Http, Closed: not null, Imbalance: 0, Resends: false };
        if (workload.Protocol is ClientProtocol.Grpc or ClientProtocol.GrpcBatch)
        {
            Duration? ageMax = workload.Protocol == ClientProtocol.GrpcBatch ? experiment.Live.StreamAgeMax : null;
            _connections = new GrpcConnections(time, _backends, ageMax, new SeededGenerator(experiment.Seed).Derive("stream ages"));
        }
        foreach (Backend backend in _backends)
            backend.Failed += () => OnFailed(backend);
        if (network.ChecksReadiness)
            time.After(_interval, AwaitService);
    }

    /// <summary>Raised when the checks take a node out. The gateway then ends the connections to it.</summary>
    public event Action<NodeId>? WentOut;

    /// <inheritdoc cref="GrpcConnections.Unused"/>
    public IEnumerable<NodeId> Unused => _connections?.Unused ?? [];

    /// <summary>A gateway with all nodes in use; null if the clients of the scenario have none.</summary>
    public static Failover? Of(IClientClock time, IClientNetwork network, IEnumerable<NodeId> nodes, ExperimentDefinition experiment) =>
        experiment.Workload is { FailsOver: true, ToLeader: false } ? new Failover(time, network, nodes, experiment) : null;

    /// <summary>The node for the next submission of a node's clients; none if all nodes are out.</summary>
    public NodeId Choose(NodeId addressed)
    {
        if (_connections is not null)
            return _connections.Next(addressed)?.Node ?? NodeId.None;
        return _spreadsRequests || _byId[addressed].IsOut ? NextInTurn() : addressed;
    }

    /// <inheritdoc cref="Backend.UntilGivenUp"/>
    public Duration? UntilGivenUp(NodeId node) => _byId.GetValueOrDefault(node)?.UntilGivenUp;

    private NodeId NextInTurn()
    {
        for (int tried = 0; tried < _backends.Length; tried++)
        {
            _turn = (_turn + 1) % _backends.Length;
            if (!_backends[_turn].IsOut)
                return _backends[_turn].Node;
        }
        return NodeId.None;
    }

    /// <summary>A run stands for a network in service, so the wait for its first leader takes no node out.</summary>
    private void AwaitService()
    {
        if (Array.Exists(_backends, backend => _network.IsReady(backend.Node) == true))
            Array.ForEach(_backends, backend => backend.StartChecking());
        else
            _time.After(_interval, AwaitService);
    }

    private void OnFailed(Backend backend)
    {
        _connections?.Close(backend);
        WentOut?.Invoke(backend.Node);
    }
}
