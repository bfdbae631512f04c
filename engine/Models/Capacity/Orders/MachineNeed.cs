using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What each of some hosts needs at least. They run the same, and any may hold the leader, so they get the same type.</summary>
internal sealed class MachineNeed
{
    private readonly BilledMachine[] _hosts;
    private readonly Reservation[] _services;
    private readonly Func<Container, double> _coresOf;
    private readonly PlanRules _rules;
    private readonly Design _placed;
    private readonly double _room;
    private double _nic;
    private double _diskBandwidth;
    private double _reads;

    private MachineNeed(BilledMachine[] hosts, Design placed, Func<Container, double> coresOf, PlanRules rules, DiskNeeds disks)
    {
        (_hosts, _placed, _coresOf, _rules, _room) = (hosts, placed, coresOf, rules, disks.Size(hosts[0].Containers).Bytes);
        _services = [.. placed.Experiment.Deployment.Infrastructure.Where(r => r.Host == hosts[0].Id)];
    }

    /// <summary>The number of hosts.</summary>
    public int Count => _hosts.Length;

    /// <summary>The need as a clause.</summary>
    public string Words => $"{_hosts[0].Runs} needs {NumberFormat.Number(Containers.Sum(_coresOf) + ServiceCores)} cores, "
        + $"{NumberFormat.Bytes(MemoryBytes)} of memory, {NumberFormat.BitRate(8 * _nic)} and a disk of {NumberFormat.DiskSize(_room)} "
        + $"with {NumberFormat.ByteRate(_diskBandwidth)} and {NumberFormat.Count(_reads)} IOPS";

    private IReadOnlyList<Container> Containers => _hosts[0].Containers;

    private double ServiceCores => _services.Sum(service => service.Cores) / _rules.UtilisationMax;

    private double MemoryBytes => Containers.Sum(c => c.Memory.Bytes) + _services.Sum(service => service.Memory.Bytes);

    /// <summary>The needs of all hosts that are for sale, under every loss that the design must survive.</summary>
    /// <param name="placed">A design in which every container has a host.</param>
    /// <param name="space">The rules and the target.</param>
    /// <param name="tps">The target's rate with its margin.</param>
    /// <param name="coresOf">The cores that a container keeps busy at that rate.</param>
    public static MachineNeed[] AllOf(Design placed, DesignSpace space, double tps, Func<Container, double> coresOf)
    {
        ExperimentDefinition whole = placed.Experiment;
        var disks = new DiskNeeds(whole, space.Target.Tps, space.Rules);
        Demand[] demands =
        [
            .. space.Conditions(whole).SelectMany(e => Layout.LeaderKinds(e).Select(leader => new Layout(e, leader)))
                .Select(layout => new DemandModel(layout).At(tps)),
        ];
        var before = new Layout(whole, Layout.LeaderKinds(whole)[0]);
        Takeover? takeover = space.Rules.Survive is { } unit
            ? new Takeover(before, new DemandModel(before).At(space.Target.Tps), unit) : null;
        List<MachineNeed> needs = [];
        foreach (IGrouping<string, (int Index, BilledMachine Item)> alike in BilledMachine.AllOf(whole.Deployment).Index()
            .Where(host => !space.OwnsHost(host.Index)).GroupBy(host => KindOf(host.Item), StringComparer.Ordinal))
        {
            double Most(Func<Demand, int, double> of) => demands.Max(demand => alike.Max(host => of(demand, host.Index)));
            double passed = alike.First().Item.Services.Contains(ClientTraffic.GatewayName) ? GatewayHost.BytesPerSecond(whole, tps) : 0;
            double catchingUp = alike.First().Item.Containers.Any(c => c.Role == NodeRole.Validator) ? takeover?.ReadBytes ?? 0 : 0;
            needs.Add(new MachineNeed([.. alike.Select(host => host.Item)], placed, coresOf, space.Rules, disks)
            {
                _nic = passed + Most((d, m) => Math.Max(d.Egress[m], d.Ingress[m])),
                _diskBandwidth = catchingUp + Most((d, m) => d.Durable[m] + d.Background[m] + d.Reads[m]),
                _reads = Most((d, m) => d.Blocks[m]),
            });
        }
        return [.. needs];
    }

    /// <summary>The offers that have what it needs, cheapest first. Only the ceilings can tell whether their disks are fast
    /// enough.</summary>
    public List<MachineOffer> OffersIn(MachineList list) =>
    [
        .. list.Types.Where(type => UseOf(type) <= 1).SelectMany(type => list.OffersOf(type, _room, _diskBandwidth, _reads))
            .Where(offer => UseOf(offer.Disk) <= 1).OrderBy(offer => Math.Round(offer.Price, 2))
            .ThenByDescending(offer => offer.Type.Threads * offer.Type.Yield.Value)
            .ThenBy(offer => offer.Type.Name, StringComparer.Ordinal),
    ];

    /// <summary>How many times too small the nearest offer is.</summary>
    public double Excess(MachineList list) => list.Types.Min(type => Math.Max(UseOf(type),
        list.OffersOf(type, _room, _diskBandwidth, _reads).Select(offer => UseOf(offer.Disk)).DefaultIfEmpty(2).Min()));

    /// <summary>Gives its hosts all figures of an offer. Their containers share what is spare in proportion to their needs.</summary>
    public Design Buy(Design design, MachineOffer offer)
    {
        MachineType type = offer.Type;
        HashSet<string?> ids = [.. _hosts.Select(host => host.Id)];
        double moreThreads = (type.Threads - (ServiceCores / type.Yield.Value)) / Containers.Sum(c => ThreadsOf(c, type));
        double moreMemory = type.UsableMemory.Bytes / MemoryBytes;
        Host Replaced(Host host) => host with
        {
            Machine = type.Name,
            Cores = type.Threads,
            SmtYield = type.Yield.Value,
            Memory = type.UsableMemory,
            Nic = new Bandwidth(Math.Floor(type.Nic.Value)),
            Disk = offer.Disk.Speed.OnHost(new ByteCount((long)Math.Ceiling(offer.Disk.Bytes / 1e6) * 1_000_000)),
        };
        Container Grown(Container c) => c with
        {
            Cores = IsFixed(c, "cores") ? c.Cores : Math.Floor((ThreadsOf(c, type) * moreThreads) + 1e-9),
            Memory = IsFixed(c, "memory") ? c.Memory : new ByteCount((long)(c.Memory.Bytes * moreMemory / 1e6) * 1_000_000),
        };
        return design.WithHosts((host, _) => ids.Contains(host.Id) ? Replaced(host) : host)
            .WithContainers(c => ids.Contains(c.Host) ? Grown(c) : c) with
        {
            Bought = design.Bought.SetItems(_hosts.Select(host => KeyValuePair.Create(host.Id, offer))),
        };
    }

    private static string KindOf(BilledMachine host) => host.Services.Count > 0 ? host.Id
        : string.Join(' ', host.Containers.Select(c => (c.Role, c.Nodes.Count, c.Follow, c.Cores, c.Memory.Bytes, c.FixedMemory.Bytes)));

    private bool IsFixed(Container container, string key) =>
        _rules.Fixed.Count > 0 && _rules.Fixes($"deployment.containers[{_placed.EntryOf(container.Id)}].{key}");

    private double ThreadsOf(Container container, MachineType type) =>
        IsFixed(container, "cores") ? container.Cores : Math.Max(1, Math.Ceiling(_coresOf(container) / type.Yield.Value));

    private double UseOf(MachineType type)
    {
        double threads = Containers.Sum(c => ThreadsOf(c, type)) + (ServiceCores / type.Yield.Value);
        return Math.Max(Math.Max(threads / type.Threads, MemoryBytes / type.UsableMemory.Bytes), _nic / type.Nic.Value);
    }

    private double UseOf(DiskOffer disk) => Math.Max(_diskBandwidth / disk.Speed.Bandwidth.Value, _reads / disk.Speed.Reads.Value);
}
