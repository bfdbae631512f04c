using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>What delays heartbeats and votes although everything works. Timers that a scenario leaves open follow from these delays, and
/// stated ones are compared with them.</summary>
internal sealed class ValidatorDelays
{
    private readonly ExperimentDefinition _experiment;
    private readonly Container[] _containers;

    public ValidatorDelays(ExperimentDefinition experiment)
    {
        _experiment = experiment;
        _containers = [.. experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator)];
        Place[] places = Places();
        (From, To) = (places[0].Node, places[0].Node);
        foreach ((int index, Place from) in places.Index())
        {
            foreach (Place to in places.Skip(index + 1))
            {
                (Duration Latency, bool Loses) there = OneWay(from, to), back = OneWay(to, from);
                LosesPackets |= there.Loses || back.Loses;
                if (there.Latency + back.Latency > RoundTrip)
                    (RoundTrip, From, To) = (there.Latency + back.Latency, from.Node, to.Node);
            }
        }
    }

    /// <summary>The mean round trip between the two most distant validators. Any validator can lead, and once the network has lost as
    /// many as it tolerates, the leader needs all that remain.</summary>
    public Duration RoundTrip { get; }

    /// <summary>One end of that round trip.</summary>
    public NodeId From { get; }

    /// <summary>Its other end.</summary>
    public NodeId To { get; }

    /// <summary>Whether a link between two validators loses packets.</summary>
    public bool LosesPackets { get; }

    /// <summary>The durable writes of a candidate and then of a voter, on the slowest disk of a validator.</summary>
    public Duration VoteSyncs => _experiment.Storage.Sync != SyncMode.Batch ? Duration.Zero
        : _containers.Select(_experiment.Deployment.DiskOf).Distinct().Max(disk => DiskModel.Of(_experiment.Costs, disk).SyncLatency) * 2L;

    /// <summary>The longer of a mean pause of the runtime and the longest stall under a quota.</summary>
    public Duration Standstill => _containers.Where(c => c.HasQuota).Select(c => StallOf(c, _experiment.Deployment))
        .Append(_experiment.Pauses?.Length.Mean ?? Duration.Zero).Max();

    /// <summary>How long a busy container with a quota stands still in each period.</summary>
    public static Duration StallOf(Container container, Deployment deployment) =>
        deployment.QuotaPeriod * (1 - (container.Cores / deployment.CoresAtOnce(container)));

    /// <summary>The longest time from sending one heartbeat to the arrival of the next.</summary>
    public Duration HeartbeatGap(ConsensusSettings timers) => timers.Heartbeat + timers.HeartbeatJitter + (RoundTrip / 2);

    /// <summary>How much later a lost packet arrives. The next heartbeat reveals the loss, unless TCP's timeout comes first.</summary>
    public Duration Retransmission(ConsensusSettings timers) =>
        Duration.Min(timers.Heartbeat + timers.HeartbeatJitter, RetransmissionModel.Tcp.MinimumTimeout) + RoundTrip;

    /// <summary>The first and the last validator of a region stand for all of it, apart from those that a link names.</summary>
    private Place[] Places()
    {
        HashSet<string> named = [.. _experiment.Network.Links.SelectMany(link => new[] { link.From, link.To })];
        return [.. _containers.SelectMany(container => container.Nodes.Select(node => new Place(node, node.ToString(), container)))
            .GroupBy(place => (named.Contains(place.Name) ? place.Name : null, place.Container.Region))
            .SelectMany(alike => new[] { alike.First(), alike.Last() }.DistinctBy(place => place.Node))];
    }

    /// <summary>The mean latency includes the time that a message may wait for others.</summary>
    private (Duration Latency, bool Loses) OneWay(Place from, Place to)
    {
        NetworkModel network = _experiment.Network;
        Duration gathering = network.MessageBatching.MaxMessages > 1 ? network.MessageBatching.MaxDelay : Duration.Zero;
        if (from.Container.Id == to.Container.Id)
            return (gathering + network.Local.Latency.Mean, false);
        LinkModel link = network.Between(from.Name, from.Container.Region, to.Name, to.Container.Region);
        return (gathering + link.Latency.Mean, link.Loss > 0);
    }

    private sealed record Place(NodeId Node, string Name, Container Container);
}
