using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>A connection between two machines, with the product of its rate and its round trip. Any connection to a validator or between
/// relays counts with the whole load: after a fault, a node may have to take all bodies from that one peer.</summary>
/// <param name="Ends">Its ends in a sentence: "validator-1 and business-1".</param>
/// <param name="RoundTripSeconds">Its mean round trip.</param>
/// <param name="BytesInFlight">What it has sent without an acknowledgement, before compression.</param>
internal sealed record LongConnection(string Ends, double RoundTripSeconds, double BytesInFlight)
{
    /// <summary>One connection of each kind that has more than so many bytes in flight at a load.</summary>
    public static IEnumerable<LongConnection> Above(long bytes, ExperimentDefinition experiment, double tps)
    {
        (NetworkModel network, Workload workload) = (experiment.Network, experiment.Workload);
        double bytesPerSecond = tps * PeakFactor(workload) * experiment.TransactionBytes;
        double bytesMax = Math.Min(network.Window.Bytes, (double?)workload.Closed?.Clients * experiment.TransactionBytes ?? long.MaxValue);
        // Most networks have no long link, and need no look at each pair of places.
        double latencyMax = network.Links.Select(rule => rule.Link).Append(network.Default).Max(link => link.Latency.Mean.Seconds);
        IEnumerable<LongConnection> ofNodes = 2 * latencyMax * bytesPerSecond > bytes ? OfNodes(experiment, bytesPerSecond) : [];
        return ofNodes.Concat(OfDriver(experiment, bytesPerSecond)).OrderByDescending(c => c.RoundTripSeconds)
            .Select(c => c with { BytesInFlight = Math.Min(c.BytesInFlight, bytesMax) }).Where(c => c.BytesInFlight > bytes);
    }

    private static double PeakFactor(Workload workload) =>
        (workload.Burst?.Factor ?? 1) * (workload.Trace is { } trace && trace.Sum() > 0 ? trace.Max() / trace.Average() : 1);

    /// <summary>A driver has one connection to each admitting node. Other clients choose how many they open.</summary>
    private static IEnumerable<LongConnection> OfDriver(ExperimentDefinition experiment, double bytesPerSecond)
    {
        Workload workload = experiment.Workload;
        if (workload.Protocol != ClientProtocol.Driver)
            yield break;
        bool isSpreadEvenly = workload is { ToLeader: false, Imbalance: 0 };
        int connections = isSpreadEvenly ? Math.Max(1, experiment.Deployment.Nodes(workload.SubmitTo).Count()) : 1;
        double roundTrip = 2 * workload.ClientLatency.Seconds;
        yield return new LongConnection("the load driver and a node", roundTrip, roundTrip * bytesPerSecond / connections);
    }

    private static IEnumerable<LongConnection> OfNodes(ExperimentDefinition experiment, double bytesPerSecond)
    {
        List<End> ends = DistinctEnds(experiment);
        bool hasRelays = experiment.Observers.FanOut is not null;
        foreach ((int index, End from) in ends.Index())
        {
            foreach (End to in ends.Skip(index + 1).Where(end => end.Machine != from.Machine))
            {
                bool areRelays = hasRelays && from.Role == NodeRole.Slim && to.Role == NodeRole.Slim;
                if (from.Role != NodeRole.Validator && to.Role != NodeRole.Validator && !areRelays)
                    continue;
                LinkModel there = experiment.Network.Between(from.Node, from.Region, to.Node, to.Region);
                LinkModel back = experiment.Network.Between(to.Node, to.Region, from.Node, from.Region);
                double roundTrip = there.Latency.Mean.Seconds + back.Latency.Mean.Seconds;
                double rate = Math.Min(bytesPerSecond, Math.Max(there.Bandwidth.BytesPerSecond, back.Bandwidth.BytesPerSecond));
                yield return new LongConnection($"{from.Node} and {to.Node}", roundTrip, rate * roundTrip);
            }
        }
    }

    /// <summary>The nodes that send or receive bodies. Two nodes on different machines stand for all that no link tells apart.</summary>
    private static List<End> DistinctEnds(ExperimentDefinition experiment)
    {
        HashSet<string> named = new(experiment.Network.Links.SelectMany(link => new[] { link.From, link.To }), StringComparer.Ordinal);
        return [.. experiment.Deployment.Containers.Where(c => c.Role != NodeRole.Slim || c.Follow == StreamContent.Full)
            .SelectMany(c => c.Nodes.Select(node => new End(node.ToString(), c.Role, c.Region, c.HostOnNetwork ?? c.Id)))
            .GroupBy(end => (end.Role, end.Region, named.Contains(end.Node) ? end.Node : null))
            .SelectMany(alike => alike.DistinctBy(end => end.Machine, StringComparer.Ordinal).Take(2))];
    }

    private sealed record End(string Node, NodeRole Role, string? Region, string Machine);
}
