using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The changes that give a design more hardware, for questions, purchases, orders, remedies and the proof of a bottleneck. A
/// change applies to the entries that contain the containers in <c>only</c>, or to the whole design if that is null.</summary>
public static class Upgrade
{
    /// <summary>The most that a scenario may state.</summary>
    private const int CoresMax = 1_024;

    /// <summary>Multiplies the cores of containers.</summary>
    public static Change Cores(double factor, IEnumerable<Container>? only = null) =>
        design => design.WithEntries(only, c => c with { Cores = MoreCores(c.Cores, factor) });

    /// <summary>Multiplies the cores of hosts.</summary>
    public static Change HostCores(double factor, IEnumerable<Container>? only = null) =>
        design => design.WithHostsOf(only, host => host with { Cores = (int)MoreCores(host.Cores, factor) });

    /// <summary>Multiplies the cores of all gateways.</summary>
    public static Change Gateways(double factor) => design => design.With(e => e with
    {
        Deployment = e.Deployment with
        {
            Infrastructure = [.. e.Deployment.Infrastructure
                .Select(r => r.Name == ClientTraffic.GatewayName ? r with { Cores = Math.Ceiling(r.Cores * factor) } : r)],
        },
    });

    /// <summary>Gives containers other memory limits.</summary>
    public static Change Memory(Func<Container, ByteCount> limit, IEnumerable<Container>? only = null) =>
        design => design.WithEntries(only, c => c with { Memory = limit(c) });

    /// <summary>Multiplies the memory of all containers and hosts.</summary>
    public static Change Memory(double factor)
    {
        ByteCount More(ByteCount memory) => new((long)Math.Ceiling(memory.Bytes * factor));
        return design => Memory(c => More(c.Memory))(design).WithHosts((host, _) => host with { Memory = More(host.Memory) });
    }

    /// <summary>Gives NICs other speeds, wherever the design states them. Unlimited ones stay.</summary>
    public static Change Nics(Func<Bandwidth, Bandwidth> speed, IEnumerable<Container>? only = null) => design =>
    {
        Bandwidth Other(Bandwidth nic) => nic.IsUnlimited ? nic : speed(nic);
        Design changed = design.WithHostsOf(only, host => host.Nic is { } own ? host with { Nic = Other(own) } : host);
        return only?.All(c => design.Experiment.Deployment.HostOf(c)?.Nic is not null) == true ? changed
            : changed.With(e => e with { Network = e.Network with { Nic = Other(e.Network.Nic) } });
    };

    /// <summary>Gives disks other figures, wherever the design states them: on a host, on a volume, or in the cost table. Their sizes
    /// stay.</summary>
    public static Change Disks(Func<DiskModel, DiskModel> speed, IEnumerable<Container>? only = null) => design =>
    {
        (CostTable costs, Deployment placed) = (design.Experiment.Costs, design.Experiment.Deployment);
        HostDisk? Other(HostDisk? own) => own is null ? null : Restated(own, speed(DiskModel.Of(costs, own)));
        bool StatesAll(HostDisk? own) => DiskModel.Of(costs, Other(own)) == speed(DiskModel.Of(costs, own));
        Design changed = design.WithEntries(only, c => c with { Volume = Other(c.Volume) })
            .WithHostsOf(only?.Where(c => !c.HasOwnDisk), host => host with { Disk = Other(host.Disk) });
        if (only?.All(c => StatesAll(c.Volume ?? placed.HostOf(c)?.Disk)) == true)
            return changed;
        DiskModel table = speed(DiskModel.Of(costs));
        Bandwidth? reads = costs.DiskReadBandwidth is null && table.Reads == table.Writes ? null : table.Reads;
        return changed.With(e => e with { Costs = DiskSpeed.In(costs, table) with { DiskReadBandwidth = reads } });
    };

    /// <summary>Makes a change, and then enlarges each host on which it has added cores or memory until everything fits.</summary>
    public static Change OnLargerHosts(Change change) => design =>
    {
        Design changed = change(design);
        return changed.WithHosts((host, _) =>
        {
            ((double cores, long bytes), (double Cores, long Bytes) before) = (Held(changed, host), Held(design, host));
            // A host with two threads per core needs an even number.
            int even = (int)Math.Min(CoresMax, 2 * Math.Ceiling(cores / 2));
            return host with
            {
                Cores = cores > Math.Max(before.Cores, host.Cores) ? even : host.Cores,
                Memory = bytes > Math.Max(before.Bytes, host.Memory.Bytes) ? new ByteCount((long)KeyText.TwoDigits(bytes)) : host.Memory,
            };
        });
    };

    /// <summary>Whole cores stay whole. A part of a core, which is a quota, grows by exactly the factor.</summary>
    internal static double MoreCores(double cores, double factor) =>
        Math.Min(CoresMax, double.IsInteger(cores) ? Math.Ceiling((cores * factor) - 1e-9) : Math.Round(cores * factor, 6));

    private static (double Cores, long Bytes) Held(Design design, Host host)
    {
        Container[] containers = [.. design.Experiment.Deployment.Containers.Where(c => c.Host == host.Id)];
        Reservation[] services = [.. design.Experiment.Deployment.Infrastructure.Where(r => r.Host == host.Id)];
        return (containers.Sum(c => c.Cores) + services.Sum(r => r.Cores),
            containers.Sum(c => c.Memory.Bytes) + services.Sum(r => r.Memory.Bytes));
    }

    private static HostDisk Restated(HostDisk own, DiskModel disk) => own with
    {
        Bandwidth = own.Bandwidth is null ? null : disk.Writes,
        SyncLatency = own.SyncLatency is null ? null : disk.SyncLatency,
        ReadIops = own.ReadIops is null ? null : disk.ReadIops,
        ReadLatency = own.ReadLatency is null ? null : disk.ReadLatency,
        QueueDepth = own.QueueDepth is null ? null : disk.QueueDepth,
    };
}
