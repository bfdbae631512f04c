using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The containers of an experiment and their hosts.</summary>
/// <param name="Name">Name in the catalog, or "inline".</param>
/// <param name="Containers">The containers in deployment order, which determines the numbers of nodes and containers.</param>
/// <param name="OnMemoryLimit">What happens when a container exceeds its memory limit.</param>
public sealed record Deployment(string Name, IReadOnlyList<Container> Containers, MemoryLimitAction OnMemoryLimit)
{
    /// <summary>Machines that containers share; empty if each container has its resources to itself.</summary>
    public IReadOnlyList<Host> Hosts { get; init; } = [];

    /// <summary>What else runs on the hosts.</summary>
    public IReadOnlyList<Reservation> Infrastructure { get; init; } = [];

    /// <summary>The gateways that <see cref="Infrastructure"/> places, in its order; empty if it places none.</summary>
    public IReadOnlyList<Reservation> Gateways => [.. Infrastructure.Where(r => r.Name == ClientTraffic.GatewayName)];

    /// <summary>Whether each node has a process of its own.</summary>
    public bool IsProcessPerNode { get; init; }

    /// <summary>Period of a CPU quota; positive.</summary>
    public Duration QuotaPeriod { get; init; } = Duration.FromMilliseconds(100);

    /// <summary>All nodes of a role, by number.</summary>
    public IEnumerable<NodeId> Nodes(NodeRole role) => Containers.Where(c => c.Role == role).SelectMany(c => c.Nodes);

    /// <summary>All nodes: validators, then business, then slim nodes.</summary>
    public IEnumerable<NodeId> AllNodes => Nodes(NodeRole.Validator).Concat(Nodes(NodeRole.Business)).Concat(Nodes(NodeRole.Slim));

    /// <summary>The host of a container; null if it has none.</summary>
    public Host? HostOf(Container container) =>
        container.Host is null ? null : Hosts.FirstOrDefault(h => h.Id == container.Host);

    /// <summary>The disk that a container uses: its volume, else the disk of its host; null for the disk of the cost table.</summary>
    public HostDisk? DiskOf(Container container) => container.Volume ?? HostOf(container)?.Disk;

    /// <summary>The containers that use the disk of a host, by its ID: those on it that have no volume.</summary>
    public IEnumerable<Container> OnDiskOf(string host) => Containers.Where(c => c.Host == host && c.Volume is null);

    /// <summary>The containers that use the same disk as a container, including itself.</summary>
    public IEnumerable<Container> SharingDiskWith(Container container) =>
        container is { Host: { } host, Volume: null } ? OnDiskOf(host) : [container];

    /// <summary>Core seconds per second that a host has for its containers when all its hardware threads are busy: the unreserved threads
    /// times their yield beside a busy sibling. Not negative.</summary>
    public double UsableCores(Host host) =>
        Math.Max(0, host.Cores - Infrastructure.Where(i => i.Host == host.Id).Sum(i => i.Cores)) * host.SmtYield;

    /// <summary>How many cores a container can use at the same moment: its own, but no more than its host has, or all cores of the host
    /// under a quota.</summary>
    public int CoresAtOnce(Container container) => HostOf(container) is not { } host ? container.WholeCores
        : container.CpuLimit == CpuLimit.Quota ? host.Cores : Math.Min(container.WholeCores, host.Cores);

    /// <summary>How many cores containers can use together over time: their own, but on a host no more than infrastructure
    /// leaves.</summary>
    public double CoresOf(IEnumerable<Container> containers) => containers.GroupBy(HostOf).Sum(shared => shared.Key is not { } host
        ? shared.Sum(c => c.Cores)
        : Math.Min(shared.Sum(c => c.Cores), host.Cores - Infrastructure.Where(r => r.Host == host.Id).Sum(r => r.Cores)));

    /// <summary>The names of hosts, regions, zones and organisations that have nodes.</summary>
    public IEnumerable<string> Places => Containers.SelectMany(c => c.Places()).Distinct();

    /// <summary>Whether its containers are in several zones or regions.</summary>
    public bool HasBorders() => Containers.Any(c => c.BorderTo(Containers[0]) is not null);

    /// <summary>The nodes of a target: a node itself, or all nodes of a container or of one of the places. Empty for a role.</summary>
    public IReadOnlyList<NodeId> NodesOf(string target)
    {
        if (NodeId.TryParse(target, out NodeId node))
            return [node];
        return Containers.FirstOrDefault(c => c.Id == target)?.Nodes
            ?? [.. Containers.Where(c => c.Places().Contains(target)).SelectMany(c => c.Nodes)];
    }

    /// <summary>The IDs of the hosts that run a gateway, in the order of <see cref="Gateways"/>.</summary>
    public IReadOnlyList<string> GatewayHosts => [.. Gateways.Select(gateway => gateway.Host).Distinct()];

    /// <summary>Those of <see cref="GatewayHosts"/> that belong to a target: a host, a zone, a region or an organisation. Empty for a node,
    /// a container and a role.</summary>
    public IReadOnlyList<string> GatewayHostsAt(string target) => !IsPlace(target) ? []
        : [.. GatewayHosts.Intersect(SitedGatewayHosts().Where(host => IsAt(host, target)).Select(host => host.Id))];

    /// <summary>Whether a fault reads a target as a host, a zone, a region or an organisation.</summary>
    public bool IsPlace(string target) =>
        !Faults.Fault.IsRole(target) && target != "rest" && !NodeId.TryParse(target, out _) && Containers.All(c => c.Id != target);

    /// <summary>The hosts that run a gateway, each with its sites. Where a host states no site, it has the one that all its containers
    /// have, and the region of its zone.</summary>
    public IEnumerable<Host> SitedGatewayHosts() => Hosts.Where(host => Gateways.Any(gateway => gateway.Host == host.Id)).Select(Sited);

    /// <summary>The container of a node.</summary>
    /// <exception cref="KeyNotFoundException">No container has this node.</exception>
    public Container ContainerOf(NodeId node) =>
        Containers.FirstOrDefault(c => c.Nodes.Contains(node)) ?? throw new KeyNotFoundException($"No container has {node}.");

    private static bool IsAt(Host host, string place) =>
        place == host.Id || place == host.Zone || place == host.Region || place == host.Organisation;

    private Host Sited(Host host)
    {
        string? OfAll(Func<Container, string?> siteOf) =>
            Containers.Where(c => c.Host == host.Id).Select(siteOf).Distinct().ToArray() is [var common] ? common : null;
        string? zone = host.Zone ?? OfAll(c => c.Zone);
        string? region = host.Region ?? OfAll(c => c.Region) ?? (zone is null ? null : RegionOfZone(zone));
        return host with { Zone = zone, Region = region, Organisation = host.Organisation ?? OfAll(c => c.Organisation) };
    }

    private string? RegionOfZone(string zone) => Containers.FirstOrDefault(c => c.Zone == zone)?.Region
        ?? Hosts.FirstOrDefault(host => host.Zone == zone && host.Region is not null)?.Region;
}

/// <summary>What happens when a container exceeds its memory limit.</summary>
public enum MemoryLimitAction
{
    /// <summary>The container dies with all its nodes, as in a real deployment.</summary>
    Kill,

    /// <summary>What would exceed the limit is rejected.</summary>
    Reject,
}
