using Aurigraph.Experiment;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Gateway;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Worlds.Clients.Queries;

/// <summary>The clients that query balances, in both worlds. Their load is open, and follows the stages, bursts and imbalance of the
/// transactions with random arrivals of its own. Pure, and not thread-safe.</summary>
public sealed class QueryLoad
{
    /// <summary>Beyond so many arrivals, a group gets the expected number of further ones. Chance hardly changes its size then.</summary>
    private const int DrawnMax = 64;

    private readonly IClientClock _time;
    private readonly IClientNetwork _network;
    private readonly Action<Queried> _record;
    private readonly Dictionary<NodeId, QueryLane> _lanes;
    private readonly Failover? _failover;
    private readonly VirtualTime _windowStart;
    private readonly VirtualTime _end;
    private readonly bool _toLeader;
    private int _sources;
    private long _open;

    /// <summary>Starts the load.</summary>
    /// <param name="time">Provides time.</param>
    /// <param name="network">Says which nodes these clients load, which are ready, and which leads.</param>
    /// <param name="experiment">A scenario with queries.</param>
    /// <param name="origins">The admitting nodes, in the order of their names; at least one.</param>
    /// <param name="targetOf">Returns the way to a node.</param>
    /// <param name="record">Gets each step of each query.</param>
    public QueryLoad(
        IClientClock time, IClientNetwork network, ExperimentDefinition experiment, IReadOnlyList<NodeId> origins,
        Func<NodeId, IQueryTarget> targetOf, Action<Queried> record)
    {
        Workload workload = experiment.Workload;
        (_time, _network, _record, _toLeader) = (time, network, record, workload.ToLeader);
        (_windowStart, _end) = (VirtualTime.Zero + experiment.Warmup, VirtualTime.Zero + experiment.LoadTime);
        NodeId[] served = [.. origins.Where(network.Serves)];
        _lanes = served.ToDictionary(node => node, node => new QueryLane(node, targetOf(node), time, experiment, OnEnded));
        _failover = Failover.Of(time, network, served, experiment);
        SeededGenerator seeds = new SeededGenerator(experiment.Seed).Derive("queries");
        foreach (ClientShare share in ClientShare.Of(WithRateOfQueries(workload), origins, seeds).Where(s => network.Serves(s.Node)))
        {
            _sources++;
            Prepare(share, share.Arrivals.Next(), pauseEnds: VirtualTime.Zero);
        }
    }

    /// <summary>Whether all queries of the load have ended.</summary>
    public bool IsOver => _sources == 0 && _open == 0;

    private static Workload WithRateOfQueries(Workload workload)
    {
        Rate Scaled(Rate rate) => new(rate.PerSecond * workload.QueriesPerTransaction);
        return workload with { Stages = [.. workload.Stages.Select(s => s with { From = Scaled(s.From), To = Scaled(s.To) })] };
    }

    /// <summary>Takes the arrivals from the first up to an instant, and returns them with the next one.</summary>
    private static (QueryGroup Group, VirtualTime Next) Gather(ArrivalClock arrivals, VirtualTime first, VirtualTime until)
    {
        var group = new QueryGroup(first, first, 1);
        for (VirtualTime next = arrivals.Next(); ; next = arrivals.Next())
        {
            if (next > until)
                return (group, next);
            group = group.Count < DrawnMax
                ? new QueryGroup(first, next, group.Count + 1) : new QueryGroup(first, until, group.Count + 1 + arrivals.SkipUntil(until));
        }
    }

    private void Prepare(ClientShare share, VirtualTime first, VirtualTime pauseEnds)
    {
        if (first >= _end)
        {
            _sources--;
            return;
        }
        var sentAt = VirtualTime.Max(first, pauseEnds);
        VirtualTime beforeBorder = (first < _windowStart ? _windowStart : _end) - new Duration(1);
        (QueryGroup group, VirtualTime next) = Gather(share.Arrivals, first, VirtualTime.Min(sentAt, beforeBorder));
        _time.At(sentAt + _network.Latency, () =>
        {
            Send(share.Node, group);
            Prepare(share, next, sentAt + _network.Pause);
        });
    }

    private void Send(NodeId addressed, QueryGroup group)
    {
        NodeId node = _toLeader ? _network.Leader : _failover?.Choose(addressed) ?? addressed;
        _open += group.Count;
        _record(new Queried(node.IsNone ? addressed : node, group, QueryStep.Due));
        if (node.IsNone)
            OnEnded(new Queried(addressed, group, QueryStep.Refused));
        else
            _lanes[node].Add(group);
    }

    private void OnEnded(Queried ended)
    {
        if (_network.Latency > Duration.Zero)
            _time.After(_network.Latency, Arrive);
        else
            Arrive();

        void Arrive()
        {
            _open -= ended.Group.Count;
            _record(ended);
        }
    }
}
