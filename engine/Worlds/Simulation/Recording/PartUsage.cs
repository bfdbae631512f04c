using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>How long single threads, links and gateways have been busy, up to one instant. Each can be full while cores and NICs are
/// not. Threads count only the time that their ceilings count: wake-ups and syncs fill any idle time, and vanish under load.</summary>
internal sealed class PartUsage
{
    private readonly VirtualTime _at;

    // With the time by the clock of each part: a thread can work only while no collection stops it.
    private readonly OrderedDictionary<Part, (Duration Busy, VirtualTime At)> _readings = [];

    /// <summary>Reads the counters of a world.</summary>
    public PartUsage(SimulatedWorld world)
    {
        _at = world.Kernel.Now;
        foreach (SimulatedNode node in world.Nodes)
        {
            if (node.Threads is { } threads)
                AddThreads(node.Id, threads);
            foreach (NetworkPath path in node.NetworkNode.Paths.Values().Where(path => path.WasLimited))
                AddConnections(path);
        }
        foreach (SharedLink link in world.Network.SharedLinks)
            _readings.TryAdd(new Part("egress", "link", new ResourcePlace(PlaceKind.Other, link.ToString())), (link.Usage.Busy, _at));
        foreach (SimulatedGateway gateway in world.Gateways.All)
        {
            ResourcePlace where = world.Gateways.All.Count == 1
                ? new(PlaceKind.Other, ClientTraffic.GatewayName) : ResourcePlace.OfHost(gateway.Host);
            if (gateway.Busy is { } busy)
                _readings[new Part("cpu", "gateway", where)] = (busy, _at);
        }
    }

    /// <summary>The utilisation of each part since an earlier reading.</summary>
    public IEnumerable<Bottleneck> Since(PartUsage earlier)
    {
        foreach ((Part part, (Duration busy, VirtualTime at)) in _readings)
        {
            (Duration busyBefore, VirtualTime since) =
                earlier._readings.TryGetValue(part, out (Duration, VirtualTime) before) ? before : (Duration.Zero, earlier._at);
            double running = Math.Max(1, (at - since).Nanoseconds);
            yield return Bottleneck.At(part.Resource, part.Where, (busy - busyBefore).Nanoseconds / running, part.Name);
        }
    }

    /// <summary>Each connection of a path has the limit to itself.</summary>
    private void AddConnections(NetworkPath path)
    {
        ResourcePlace ends = new(PlaceKind.Other, $"{path.From.Id} to {path.To.Id}");
        foreach (TrafficClass connection in Enum.GetValues<TrafficClass>())
            _readings[new Part("egress", "link", ends, connection)] = (path.Limited(connection).DoneBy(_at), _at);
    }

    private void AddThreads(NodeId node, NodeThreads threads)
    {
        VirtualTime at = threads.Loop.RunningTime;
        _readings[new Part("cpu", "event-loop", ResourcePlace.OfNode(node))] = (threads.Loop.Work, at);
        if (node.Role == NodeRole.Business)
            return;
        string writer = node.Role == NodeRole.Slim ? "archive-writer" : "log-writer";
        _readings[new Part("cpu", writer, ResourcePlace.OfNode(node))] = (threads.Writer.Work, at);
    }

    private sealed record Part(string Resource, string Name, ResourcePlace Where, TrafficClass? Connection = null);
}
