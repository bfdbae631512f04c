using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Maps;

/// <summary>Turns the machines of a design into the parts of a map, with what a run used of them.</summary>
/// <param name="design">The design.</param>
/// <param name="run">A run of it; null if there is none.</param>
internal sealed class MapSurvey(ExperimentDefinition design, RunResult? run)
{
    private readonly ILookup<string, ContainerFigures> _containers = (run?.Containers ?? []).ToLookup(c => c.Id, StringComparer.Ordinal);
    private readonly ILookup<string, HostFigures> _hosts = (run?.Hosts ?? []).ToLookup(host => host.Id, StringComparer.Ordinal);
    private readonly HashSet<string> _onFullDisks = [.. (run?.FullDisks ?? []).Select(disk => design.Deployment.ContainerOf(disk.Node).Id)];
    private readonly HashSet<string> _refusedMemory =
        [.. (run?.Resources ?? []).Where(series => series.Rows.Any(row => row.MemoryRefusals > 0)).Select(series => series.Container)];

    /// <summary>The sites, with their hosts and containers. A machine's type is null if it has no name.</summary>
    public IReadOnlyList<MapPart> Sites(IEnumerable<(BilledMachine Machine, string? Type)> machines) => MapPart.Grouped(
        from placed in machines
        group Machine(placed.Machine, placed.Type) by SiteOf(placed.Machine) into site
        select site.Key.Length == 0
            ? new MapPart(MapLevel.Site, "No zone is stated", []) { Inside = MapPart.Grouped(site) }
            : new MapPart(MapLevel.Site, "site", [site.Key]) { Inside = MapPart.Grouped(site) });

    private static string SiteOf(BilledMachine machine)
    {
        string[] places = [.. new[] { machine.Organisation, machine.Region, machine.Zone }.OfType<string>()];
        return places.Length > 1 ? $"{places[0]} ({string.Join(", ", places[1..])})" : string.Concat(places);
    }

    private MapPart Machine(BilledMachine machine, string? type)
    {
        if (machine is { Host: null, Containers: [var alone] })
            return Container(alone);
        int onDisk = machine.Containers.Where(c => !c.HasOwnDisk).Sum(c => c.Nodes.Count);
        return new MapPart(MapLevel.Host, type ?? "host", [machine.Id])
        {
            Runs = machine.Runs + (onDisk > 1 ? $"; {Counted.Of(onDisk, "node")} on one disk" : ""),
            Meters = machine.Host is { } host ? MetersOf(host, machine.Containers) : [],
            Inside = MapPart.Grouped(machine.Containers.OrderBy(c => c.Role).Select(Container)),
        };
    }

    private MapMeter[] MetersOf(Host host, IReadOnlyList<Container> containers)
    {
        HostFigures? used = _hosts[host.Id].FirstOrDefault();
        // A run measures the disk and the NIC only for nodes.
        HostFigures? byNodes = containers.Count > 0 ? used : null;
        bool hasNoRoom = containers.Any(c => !c.HasOwnDisk && _onFullDisks.Contains(c.Id));
        return
        [
            Cores(host.Cores).UsedBy(host.Id, used?.CpuUtilisation),
            Memory(host.Memory).UsedBy(host.Id, used is { Memory: > 0 } ? (double)used.MemoryPeak / used.Memory : null),
            Disk(host.Disk).UsedBy(host.Id, hasNoRoom ? 1 : byNodes?.DiskUtilisation),
            Nic(host.Nic).UsedBy(host.Id, byNodes is null ? null : Math.Max(byNodes.EgressUtilisation, byNodes.IngressUtilisation)),
        ];
    }

    private MapPart Container(Container container)
    {
        string role = container.Role.ToString().ToLowerInvariant();
        int nodes = container.Nodes.Count;
        string runs = Counted.Of(nodes, container.Role == NodeRole.Validator ? role : $"{role} node");
        return new MapPart(MapLevel.Container, $"{role} container", [container.Id])
        {
            Runs = container.HasOwnDisk && nodes > 1 ? $"{runs} on one disk" : runs,
            Nodes = (container.Role, nodes),
            Meters = [.. MetersOf(container)],
        };
    }

    private IEnumerable<MapMeter> MetersOf(Container container)
    {
        string id = container.Id;
        ContainerFigures? used = _containers[id].FirstOrDefault();
        yield return Cores(container.Cores).UsedBy(id, used?.CpuUtilisation);
        yield return Memory(container.Memory).UsedBy(id, used is null ? null : MemoryShare(used));
        if (container.HasOwnDisk)
            yield return Disk(container.Volume).UsedBy(id, _onFullDisks.Contains(id) ? 1 : used?.DiskUtilisation);
        if (container.Host is null || container.HostOnNetwork != container.Host)
        {
            MapMeter nic = container.HostOnNetwork is null ? Nic(null) : new(MapResource.Nic, "shared");
            yield return nic.UsedBy(id, used is null ? null : Math.Max(used.EgressUtilisation, used.IngressUtilisation));
        }
    }

    /// <summary>A container that could not start, was killed or was refused memory has a peak below what it needed.</summary>
    private double MemoryShare(ContainerFigures used)
    {
        if (run?.MemoryShortages.FirstOrDefault(shortage => shortage.Container == used.Id) is { } misfit)
            return (double)misfit.Needed / Math.Max(1, misfit.Limit);
        return Math.Max(Findings.Share(used), used.MemoryKills > 0 || _refusedMemory.Contains(used.Id) ? 1 : 0);
    }

    private static MapMeter Cores(double cores) =>
        new(MapResource.Cores, $"{NumberFormat.Number(cores)} {(cores == 1 ? "core" : "cores")}");

    private static MapMeter Memory(ByteCount size) =>
        new(MapResource.Memory, size.Bytes < 1e9 ? NumberFormat.Bytes(size.Bytes) : $"{NumberFormat.Number(size.Bytes / 1e9)} GB");

    private MapMeter Disk(HostDisk? disk)
    {
        Bandwidth speed = DiskModel.Of(design.Costs, disk).Writes;
        return new(MapResource.Disk, speed.IsUnlimited ? "unlimited" : NumberFormat.ByteRate(speed.BytesPerSecond));
    }

    private MapMeter Nic(Bandwidth? own)
    {
        Bandwidth speed = own ?? design.Network.Nic;
        return new(MapResource.Nic, speed.IsUnlimited ? "unlimited" : NumberFormat.BitRate(speed.BitsPerSecond));
    }
}
