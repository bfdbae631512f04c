using Aurigraph.Consensus;
using Aurigraph.Consensus.Streaming;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Describes an experiment to the rule that decides who sends the committed stream to whom. Simulated runs, live runs, ceilings
/// and bills all use it.</summary>
public sealed class StreamPaths
{
    private const long WithinZone = 1;
    private const long WithinRegion = 2;

    private readonly ExperimentDefinition _experiment;
    private readonly IReadOnlyList<Container> _containers;
    private readonly StreamNode[] _nodes;
    private readonly (NodeId Parent, NodeId Child)[] _edges;
    private readonly Dictionary<(string? From, string? To), long> _latencies = [];

    private StreamPaths(ExperimentDefinition experiment)
    {
        (_experiment, _containers) = (experiment, experiment.Deployment.Containers);
        _edges = [.. experiment.Observers.Edges(experiment.Deployment)];
        HashSet<NodeId> children = [.. _edges.Select(edge => edge.Child)];
        // A machine has the number of its first container.
        Dictionary<string, int> hosts = new(StringComparer.Ordinal);
        List<StreamNode> nodes = [];
        foreach ((int index, Container container) in _containers.Index())
        {
            int machine = container.HostOnNetwork is { } host && !hosts.TryAdd(host, index) ? hosts[host] : index;
            bool takesHeaders = container is { Role: NodeRole.Slim, Follow: StreamContent.Headers };
            nodes.AddRange(container.Nodes.Select(id =>
                new StreamNode(id, index, machine) { HasParent = children.Contains(id), TakesHeaders = takesHeaders }));
        }
        _nodes = [.. nodes.OrderBy(node => node.Id)];
    }

    /// <summary>Returns the map of an experiment. Its containers are numbered in deployment order, and its planned rate is the highest
    /// rate of the stages.</summary>
    public static StreamMap Of(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        return new StreamPaths(experiment).Map();
    }

    private StreamMap Map()
    {
        StreamNode[] validators = [.. _nodes.Where(node => node.Id.Role == NodeRole.Validator)];
        StreamNode[] subscribers =
            [.. _nodes.Where(node => node.Id.Role != NodeRole.Validator && _containers[node.Container].Follow != StreamContent.None)];
        Dictionary<int, MachineLink> links = LinksOf(validators);
        return new StreamMap(validators, subscribers)
        {
            Distance = Distance,
            LinkOf = machine => links[machine],
            PlannedTps = _experiment.Workload.PeakRate,
        };
    }

    /// <summary>Zones and regions decide, because providers charge for crossing them. Other regions are ordered by latency.</summary>
    private long Distance(StreamNode validator, StreamNode subscriber)
    {
        (Container from, Container to) = (_containers[validator.Container], _containers[subscriber.Container]);
        return from.BorderTo(to) switch
        {
            null => WithinZone,
            Border.Zone => WithinRegion,
            _ => WithinRegion + 1 + LatencyNs(from.Region, to.Region),
        };
    }

    private long LatencyNs(string? from, string? to) => _latencies.TryGetValue((from, to), out long known) ? known
        : _latencies[(from, to)] = _experiment.Network.Between("", from, "", to).Latency.Mean.Nanoseconds;

    /// <summary>The links of the machines that have validators. Admitting nodes are taken to have equal shares of the load.</summary>
    private Dictionary<int, MachineLink> LinksOf(StreamNode[] validators)
    {
        Workload workload = _experiment.Workload;
        double transactionBytes =
            _experiment.TransactionBytes * WireCompression.OfTransactions(_experiment);
        bool isThroughLeader = _experiment.Consensus.Dissemination == DisseminationMode.Leader;
        StreamNode[] origins = workload.ToLeader ? [] : [.. _nodes.Where(node => node.Id.Role == workload.SubmitTo)];
        Dictionary<NodeId, StreamNode> byId = _nodes.ToDictionary(node => node.Id);
        ILookup<int, StreamNode> relayed = _edges.ToLookup(edge => byId[edge.Parent].Machine, edge => byId[edge.Child]);
        MachineLink LinkOf(int machine)
        {
            int elsewhere = validators.Count(validator => validator.Machine != machine);
            double admitted = (double)origins.Count(origin => origin.Machine == machine) / Math.Max(1, origins.Length);
            int children = relayed[machine].Count(child => child.Machine != machine && !child.TakesHeaders);
            Bandwidth nic = _experiment.Deployment.Hosts.FirstOrDefault(host => host.Id == _containers[machine].HostOnNetwork)?.Nic
                ?? _experiment.Network.Nic;
            return new MachineLink(
                nic.BytesPerSecond / transactionBytes,
                Copies: (admitted * (isThroughLeader ? 1 : elsewhere)) + children,
                CopiesOfLeader: isThroughLeader || workload.ToLeader ? elsewhere : 0);
        }
        return validators.Select(validator => validator.Machine).Distinct().ToDictionary(machine => machine, LinkOf);
    }
}
