using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>All usage counters of a world at one instant.</summary>
internal sealed record UsageSnapshot
{
    /// <summary>The time of the reading.</summary>
    public required VirtualTime At { get; init; }

    /// <summary>Counters of the containers, in deployment order.</summary>
    public required IReadOnlyList<(CoreUsage Cores, LaneUsage Egress, LaneUsage Ingress, DiskUsage Disk)> Containers { get; init; }

    /// <summary>Counters of the hosts, in the order of the scenario: thread time, NIC and disk.</summary>
    public required IReadOnlyList<(Duration Busy, LaneUsage Egress, LaneUsage Ingress, DiskUsage Disk)> Hosts { get; init; }

    /// <summary>Counters of the nodes, in order of their names.</summary>
    public required IReadOnlyList<(long Egress, long Ingress, Duration Apply, StoreUsage Store)> Nodes { get; init; }

    /// <summary>Bytes that have crossed each <see cref="Border"/>.</summary>
    public IReadOnlyList<long> Crossed { get; private init; } = [];

    /// <summary>Reads the counters of a world.</summary>
    public static UsageSnapshot Of(SimulatedWorld world) => new()
    {
        At = world.Kernel.Now,
        Crossed = world.Experiment.Deployment.HasBorders() ? CrossedIn(world) : [],
        Containers = [.. world.Containers.Select(c => (c.Cores.Snapshot(), c.Network.Egress, c.Network.Ingress, c.Disk.Snapshot()))],
        Hosts = [.. world.Hosts.Select(h => (h.Cores.BusyTime(world.Kernel.Now), h.Network.Egress, h.Network.Ingress, h.Disk.Snapshot()))],
        Nodes = [.. world.Nodes.Select(n =>
            (n.NetworkNode.EgressBytes, n.NetworkNode.IngressBytes, n.ApplyTime, n.Store))],
    };

    /// <summary>The traffic since an earlier reading; null if there are no borders.</summary>
    public BorderTraffic? TrafficSince(UsageSnapshot start)
    {
        double Rate(Border border) => (Crossed[(int)border] - start.Crossed[(int)border]) / Math.Max(1e-9, (At - start.At).Seconds);
        return Crossed.Count == 0 ? null : new BorderTraffic(Rate(Border.Zone), Rate(Border.Region));
    }

    private static long[] CrossedIn(SimulatedWorld world)
    {
        var containers = world.Nodes.ToDictionary(node => node.Id, node => node.Container.Definition);
        long[] bytes = new long[Enum.GetValues<Border>().Length];
        foreach (NetworkPath path in world.Nodes.SelectMany(node => node.NetworkNode.PathsInOrder).Where(path => !path.IsLocal))
        {
            if (containers[path.From.Id].BorderTo(containers[path.To.Id]) is { } border)
                bytes[(int)border] += path.SentBytes;
        }
        return bytes;
    }
}
