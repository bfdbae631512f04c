using Aurigraph.Experiment;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Queries;

namespace Aurigraph.Simulation.Load;

/// <summary>The way of queries from their clients to the ledger of one node, and back.
/// <para>Model. A group of queries passes the load driver if that shares a host with nodes, a gateway if its cores are stated, the NIC, the
/// threads that serve requests, the <see cref="QueriedLedger"/>, and the NIC again. Driver, gateway and threads pay for the replies
/// in advance. A group takes the same few events whatever its size.</para></summary>
internal sealed class QueryPath : IQueryTarget
{
    /// <summary>So many single requests may travel together. Several such groups fit into what clients keep open.</summary>
    private const int SinglesMax = 64;

    private readonly WorldParts _world;
    private readonly SimulatedNode _node;
    private readonly QueryTraffic _traffic;
    private readonly QueriedLedger _ledger;
    private readonly SimulatedClientClock _clients;
    private readonly Action<QueryPassage>[] _stages;
    private readonly Func<NodeCost, double, double> _price;
    private readonly SortedDictionary<long, QueryPassage> _underWay = [];
    private readonly Warmth _warmth = new();
    private double _requests;
    private long _asked;
    private long _gatewayTurn;

    /// <summary>Lays out the stages.</summary>
    public QueryPath(WorldParts world, SimulatedNode node, QueryTraffic traffic, QueriedLedger ledger)
    {
        (_world, _node, _traffic, _ledger) = (world, node, traffic, ledger);
        _clients = new SimulatedClientClock(world.Kernel);
        _price = (cost, amount) => node.Threads?.Meter.Cost(cost, amount) ?? 0;
        List<Action<QueryPassage>> there = [], back = [];
        if (world.Driver is { } driver)
            there.Add(passage => driver.Ask(traffic, passage.Count, passage.WakeUps, passage));
        if (world.Traffic?.GatewayCores is not null)
            there.Add(passage => world.Gateways.Serving(_gatewayTurn++).Pass(traffic.GatewayNs(passage.Count), passage));
        if (traffic.PassesNicOf(node.Container.Definition))
        {
            NetworkHost host = node.Container.Network.Host;
            ClientFlow requests = new(world.Kernel, host.IngressLane), replies = new(world.Kernel, host.EgressLane);
            there.Add(passage => requests.Send(traffic.BytesIn(passage.Count), passage));
            back.Add(passage => replies.Send(traffic.BytesOut(passage.Count), passage));
        }
        _stages = [.. there, Serve, ledger.AwaitTurn, ledger.Read, .. back];
    }

    /// <inheritdoc/>
    public int QueriesMax => _world.Experiment.Workload.Protocol.Polls() ? SinglesMax : QueryTraffic.AccountsMax;

    /// <inheritdoc/>
    public void Ask(int queries, Action<LogIndex?> answered)
    {
        (long number, VirtualTime askedAt) = (_asked++, _clients.Now);
        var passage = new QueryPassage(queries, _stages, End) { WakeUps = _traffic.IsPublic && _underWay.Count == 0 ? 1 : 0 };
        _underWay.Add(number, passage);
        _requests += _traffic.Requests(queries);
        if (!_node.IsUp || _requests > QueryTraffic.WaitingMax || _world.Gateways.FailsQueries(number))
            passage.Fail();
        else
            passage.Fire(0);

        void End(LogIndex? applied)
        {
            if (_underWay.Remove(number, out QueryPassage? ended) && applied is not null)
                RecordWaits(ended, askedAt);
            _requests -= _traffic.Requests(queries);
            _clients.At(_clients.Now, () => answered(applied));
        }
    }

    /// <summary>Fails all that is on the way, because the node has crashed.</summary>
    public void Drop()
    {
        _ledger.Drop();
        foreach (QueryPassage passage in _underWay.Values.ToArray())
            passage.Fail();
    }

    private void RecordWaits(QueryPassage answered, VirtualTime askedAt)
    {
        Duration latency = _world.Experiment.Workload.ClientLatency;
        VirtualTime sentAt = askedAt - latency;
        ReadOnlySpan<Duration> phases = [answered.ArrivedAt - sentAt, _clients.Now + latency - answered.ArrivedAt];
        if (sentAt - VirtualTime.Zero >= _world.Experiment.Warmup)
            _world.Recorder.QueryWaits.Add(_node.Id, sentAt, phases, answered.Count, isRetry: false);
    }

    private void Serve(QueryPassage passage)
    {
        CostTable costs = _world.Experiment.Costs;
        double cost = _traffic.ServingNs(passage.Count, _node.Container.Store, _price);
        NodeThreads? threads = _node.Threads;
        if (threads is not null)
        {
            double wakeUps = threads.HasIdleCore ? passage.WakeUps : 0;
            cost += _price(NodeCost.RequestWakeUp, wakeUps)
                + threads.Meter.ColdCost(NodeCost.ColdRequest, wakeUps * _warmth.Run(_world.Kernel.Now));
            threads.Meter.AllocatedBytes += _traffic.Allocated(passage.Count, _price);
        }
        int parallelism = (int)Math.Clamp(cost / Granularity.PieceNanosecondsMin(costs), 1, _traffic.Requests(passage.Count));
        if (cost < 1)
            passage.Fire(0);
        else if (threads is null)
            _node.Container.Cores.SubmitJob(_node.Index, WorkMeter.Time(cost), parallelism, passage, 0);
        else if (parallelism > 1)
            threads.Pools.Requests.Submit(_node.Index, WorkMeter.Time(cost), parallelism, passage, 0);
        else
            threads.Pools.Requests.SubmitOfStream(_node.Index, WorkMeter.Time(cost), costs.Quantum, passage);
    }
}
