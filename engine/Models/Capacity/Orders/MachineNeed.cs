using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What the fullest of some hosts needs. They all get the same machine and the same disk: all hosts of validators do, since any
/// may lead, and so do the other hosts of each role. Not thread-safe.</summary>
internal sealed class MachineNeed
{
    /// <summary>Where the disk of a bought machine is to be mounted.</summary>
    private const string DataPath = "/mnt/data";

    /// <summary>Memory limits are multiples of this.</summary>
    private const long MemoryStep = 64_000_000;

    /// <summary>AWS's guide to the bandwidth of instances: a machine with fewer threads has 5 Gbit/s to other regions, and a larger one
    /// half of its NIC. It is assumed for every seller who charges for such traffic.</summary>
    private const int WideThreadsMin = 32;

    private const double NarrowBytesPerSecond = 5e9 / 8;

    /// <summary>The limits of a machine are divided among its volumes in steps, so that few different offers have to be priced.</summary>
    private const double ShareStep = 0.05;

    private readonly BilledMachine[] _hosts;
    private readonly Design _placed;
    private readonly PlanRules _rules;
    private readonly MachineList _list;
    private readonly CoreShares _cores;
    private readonly double _memoryBytes;

    private MachineNeed(BilledMachine[] hosts, Design placed, PlanRules rules, Func<Container, double> busyCores)
    {
        (_hosts, _placed, _rules, _list) = (hosts, placed, rules, rules.Machines!);
        _cores = new CoreShares([.. hosts.Select(host => (host.Containers, ServicesOf(host).Sum(s => Gateways.CoresOfHost(s, rules))))],
            busyCores, container => IsFixed(container, "cores"));
        _memoryBytes = hosts.Max(host => host.Containers.Sum(c => c.Memory.Bytes) + ServicesOf(host).Sum(s => s.Memory.Bytes));
    }

    /// <summary>The need as a clause.</summary>
    public string Words => $"{_hosts.MaxBy(host => host.Containers.Count)!.Runs} needs {NumberFormat.Number(_cores.Needed)} cores, "
        + $"{NumberFormat.Bytes(_memoryBytes)} of memory, {NumberFormat.BitRate(8 * Nic)} and {Disk.Words}"
        + (Archive is null ? "" : $", and a volume for the archive: {Archive.Words}") + $". {Nearest()}";

    /// <summary>The volume of each archive that shares one of the hosts; null if none does.</summary>
    public DiskLoad? Archive { get; private init; }

    private DiskLoad Disk { get; init; } = null!;

    /// <summary>The most archives with a volume on one of the hosts.</summary>
    private int ArchivesMax => _hosts.Max(host => host.Containers.Count(c => c.Volume is not null));

    /// <summary>Bytes per second in the busier direction.</summary>
    private double Nic { get; init; }

    /// <summary>Bytes per second to other regions.</summary>
    private double ToRegions { get; init; }

    /// <summary>The needs of all hosts that are for sale, under every loss that the design must survive.</summary>
    /// <param name="placed">A design in which every container has a host.</param>
    /// <param name="space">The rules and the target. They have a list of machines.</param>
    /// <param name="shortage">Has the load and its margin.</param>
    /// <param name="busyCores">The cores that a container keeps busy at the rate with that margin.</param>
    public static MachineNeed[] AllOf(Design placed, DesignSpace space, Shortage shortage, Func<Container, double> busyCores)
    {
        (ExperimentDefinition whole, PlanRules rules) = (placed.Experiment, space.Rules);
        var room = new DiskNeeds(whole, space.Target.Tps, rules);
        (Layout Layout, Demand Demand)[] cases =
        [
            .. space.Conditions(whole).SelectMany(e => Layout.LeaderKinds(e).Select(leader => new Layout(e, leader)))
                .Select(layout => (layout, new DemandModel(layout).At(shortage.Tps))),
        ];
        double catchingUp = rules.Survive is { } unit
            ? new Takeover(cases[0].Layout, new DemandModel(cases[0].Layout).At(shortage.Load), unit).ReadBytes : 0;
        bool hasRegions = whole.Deployment.Containers.DistinctBy(c => c.Region).Count() > 1;
        IReadOnlyDictionary<(string, Border), double> crossing = hasRegions && rules.Machines!.BetweenRegions is not null
            ? SiteTraffic.Of(whole, shortage.Tps) : new Dictionary<(string, Border), double>();

        DiskLoad LoadOf(Container[] users, double bytes, double moreBandwidth, bool maySpin)
        {
            HashSet<string> ids = [.. users.Select(c => c.Id)];
            (Demand Demand, int Disk)[] disks = [.. cases.SelectMany(one => one.Layout.Containers.Index()
                .Where(c => ids.Contains(c.Item.Id)).Select(c => (one.Demand, one.Layout.DiskIndexOf(c.Index))))];
            double Most(Func<Demand, int, double> of) => disks.Select(disk => of(disk.Demand, disk.Disk)).DefaultIfEmpty().Max();
            double cold = users.DistinctBy(c => c.Role).Select(c => Strain.ColdReads(whole, c, shortage.Load)).DefaultIfEmpty().Max();
            return new DiskLoad(bytes, moreBandwidth + Most((d, i) => d.Durable[i] + d.Background[i] + d.Reads[i]),
                Math.Max(cold, Most((d, i) => d.Blocks[i])), maySpin);
        }

        MachineNeed NeedOf(IGrouping<string, (int Index, BilledMachine Item)> kind)
        {
            BilledMachine[] hosts = [.. kind.Select(host => host.Item)];
            Container[] all = [.. hosts.SelectMany(host => host.Containers)], archives = [.. all.Where(c => c.Volume is not null)];
            bool hasLogs = all.Any(c => c.Role == NodeRole.Validator);
            double passed = hosts.Any(host => host.Services.Contains(ClientTraffic.GatewayName))
                ? Gateways.BytesPerSecond(whole, shortage.Tps) : 0;
            double bytes = hosts.Max(host => room.Size([.. host.Containers.Where(c => c.Volume is null)]).Bytes);
            return new MachineNeed(hosts, placed, rules, busyCores)
            {
                Nic = passed + cases.Max(one => kind.Max(host => Math.Max(one.Demand.Egress[host.Index], one.Demand.Ingress[host.Index]))),
                ToRegions = hosts.Max(host => host.Containers.Sum(c => crossing.GetValueOrDefault((c.Id, Border.Region)))),
                Disk = LoadOf([.. all.Except(archives)], bytes, hasLogs ? catchingUp : 0, MaySpin(all, rules.Machines!)),
                Archive = archives.Length == 0 ? null : LoadOf(archives, archives.Max(c => room.Size(c).Bytes), 0, maySpin: true),
            };
        }

        return [.. BilledMachine.AllOf(whole.Deployment).Index().Where(host => !space.OwnsHost(host.Index))
            .GroupBy(host => KindOf(host.Item), StringComparer.Ordinal).Select(NeedOf)];
    }

    /// <summary>Whether some containers may get a hard disk. The log of a validator needs flash, if the list has any.</summary>
    public static bool MaySpin(IEnumerable<Container> users, MachineList list) => users.All(c => c.Role != NodeRole.Validator)
        || (list.Volumes.All(volume => volume.IsSpinning) && !list.Types.Any(type => type.Local is { IsSpinning: false }));

    /// <summary>The machines and disks that have what it needs, cheapest first. Of two at one price, the faster comes first.</summary>
    public IEnumerable<MachineOffer> Offers()
    {
        // Machines are taken up in the order of their own price, and only as far as a disk could still make them the cheapest.
        PriorityQueue<MachineOffer, (double, double, int)> waiting = new();
        int place = 0;
        foreach (MachineType type in _list.Types.OrderBy(type => type.Price).Where(type => UseOf(type) <= 1))
        {
            while (waiting.TryPeek(out MachineOffer? first, out _) && first.Price < type.Price)
                yield return waiting.Dequeue();
            foreach (MachineOffer offer in DisksOf(type).Select(disk => new MachineOffer(type, disk)))
                waiting.Enqueue(offer, (Math.Round(offer.Price, 2), -type.Threads * type.Yield.Value, place++));
        }
        while (waiting.Count > 0)
            yield return waiting.Dequeue();
    }

    /// <summary>The volumes that a machine can attach for an archive beside its disk, cheapest first. A simulation gives each volume its
    /// full speed, so all volumes of a machine together get no more than the machine's limits.</summary>
    public DiskOffer[] ArchivesOn(MachineType type, DiskOffer disk)
    {
        Rated Left(Rated limit, Rated taken) =>
            limit.Times((disk.Provisioned is null ? 1 : WholeSteps(1 - (taken.Value / limit.Value))) / ArchivesMax);
        return Archive!.Volumes(_list, Left(type.VolumeBandwidth, disk.Speed.Bandwidth), Left(type.VolumeIops, disk.Speed.Reads));
    }

    /// <summary>How many times too small the nearest machine is. One without a suitable disk counts as half the size.</summary>
    public double Excess() => _list.Types.Min(type => Math.Max(UseOf(type), DisksOf(type).Any() ? 1
        : type.Local is { } own ? Math.Clamp(Disk.UseOf(own), 1.01, 2) : 2));

    /// <summary>Gives its hosts all figures of an offer, and divides their cores and memory among the containers.</summary>
    public Design Buy(Design design, MachineOffer offer)
    {
        MachineType type = offer.Type;
        HashSet<string?> ids = [.. _hosts.Select(host => host.Id)];
        Func<Container, double> coresOf = _cores.On(type);
        double moreMemory = Math.Min(SearchConstants.SpareMemoryMax, type.UsableMemory.Bytes / _memoryBytes);
        Host Replaced(Host host) => host with
        {
            Machine = type.Name,
            Cores = type.Threads,
            SmtYield = type.Yield.Value,
            Memory = type.UsableMemory,
            Nic = new Bandwidth(Math.Floor(type.Nic.Value)),
            Disk = DiskOf(offer.Disk),
            DataPath = host.DataPath ?? (_hosts[0].Containers.Count > 0 ? DataPath : null),
        };
        Container Grown(Container c) => c with
        {
            Cores = coresOf(c),
            Memory = IsFixed(c, "memory") ? c.Memory
                : new ByteCount(Math.Max(c.Memory.Bytes, (long)(c.Memory.Bytes * moreMemory / MemoryStep) * MemoryStep)),
        };
        return design.WithHosts((host, _) => ids.Contains(host.Id) ? Replaced(host) : host)
            .WithContainers(c => ids.Contains(c.Host) ? Grown(c) : c) with
        {
            Bought = design.Bought.SetItems(_hosts.Select(host => KeyValuePair.Create(host.Id, offer))),
        };
    }

    /// <summary>Gives each archive that shares one of its hosts a volume.</summary>
    public Design BuyArchives(Design design, DiskOffer volume)
    {
        HashSet<string> ids = [.. _hosts.SelectMany(host => host.Containers).Where(c => c.Volume is not null).Select(c => c.Id)];
        return design.WithContainers(c => ids.Contains(c.Id) ? c with { Volume = DiskOf(volume) } : c) with
        {
            Volumes = design.Volumes.SetItems(ids.Select(id => KeyValuePair.Create(id, volume))),
        };
    }

    /// <summary>A share, rounded down to whole steps, and at least one step.</summary>
    private static double WholeSteps(double share) => ShareStep * Math.Max(1, Math.Floor((share / ShareStep) + 1e-9));

    private static HostDisk DiskOf(DiskOffer disk) => disk.Speed.OnHost(new ByteCount((long)Math.Ceiling(disk.Bytes / 1e6) * 1_000_000));

    private static string KindOf(BilledMachine host) => host.Containers.Count == 0 ? "services"
        : host.Containers.Min(c => c.Role) is var role && role != NodeRole.Slim ? $"{role}"
        : $"{role} {host.Containers.Any(DiskFootprint.Archives)}";

    private IEnumerable<Reservation> ServicesOf(BilledMachine host) =>
        _placed.Experiment.Deployment.Infrastructure.Where(service => service.Host == host.Id);

    private bool IsFixed(Container container, string key) =>
        _rules.Fixed.Count > 0 && _rules.Fixes($"deployment.containers[{_placed.EntryOf(container.Id)}].{key}");

    private IEnumerable<DiskOffer> DisksOf(MachineType type)
    {
        Rated Own(Rated limit, Func<DiskLoad, double> need) => Archive is null ? limit
            : limit.Times(WholeSteps(Math.Min(1 - ShareStep, (1 + need(Disk)) / (1 + need(Disk) + (ArchivesMax * need(Archive))))));
        IEnumerable<DiskOffer> attached =
            Disk.Volumes(_list, Own(type.VolumeBandwidth, load => load.Bandwidth), Own(type.VolumeIops, load => load.Reads));
        IEnumerable<DiskOffer> all = type.Local is { } own && Disk.UseOf(own) <= 1 ? attached.Prepend(own) : attached;
        return Archive is null ? all : all.Where(disk => ArchivesOn(type, disk).Length > 0);
    }

    private string Nearest()
    {
        MachineType type = _list.Types.MinBy(UseOf)!;
        string lack = _cores.UseOf(type) > 1 ? "too few cores" : _memoryBytes > type.UsableMemory.Bytes ? "too little memory"
            : UseOf(type) > 1 ? "too slow a network" : "no suitable disk";
        return $"The closest, {type.Name}, has {lack}";
    }

    private double UseOf(MachineType type)
    {
        double toRegionsMax = type.Threads < WideThreadsMin ? NarrowBytesPerSecond : type.Nic.Value / 2;
        double ofMemoryAndNic = Math.Max(_memoryBytes / type.UsableMemory.Bytes, Math.Max(Nic / type.Nic.Value, ToRegions / toRegionsMax));
        return Math.Max(ofMemoryAndNic, _cores.UseOf(type));
    }
}
