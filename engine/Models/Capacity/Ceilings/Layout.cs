using Aurigraph.Consensus.Streaming;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Maps containers to machines and determines the leader, the admitting nodes, and which validators send the committed stream to
/// which nodes. It keeps what does not depend on the rate, because a ceiling is found by trying many rates. Not thread-safe.</summary>
internal sealed class Layout
{
    private readonly Dictionary<string, int> _hosts = new(StringComparer.Ordinal);
    private readonly Dictionary<(int From, int To), LinkModel> _links = [];
    private readonly StoreModel?[] _stores;
    private readonly DiskModel?[] _disks;
    private readonly int[] _diskIndexes;
    private readonly int[] _volumeHosts;
    private readonly HashSet<NodeId> _members;
    private readonly StreamMap _streamMap;
    private readonly Dictionary<PublisherOrder, SortedDictionary<(int From, int To), int>> _feeds = [];
    private int[]? _places;
    private double? _round;

    /// <summary>Creates the layout in which the first node of a container is the leader.</summary>
    public Layout(ExperimentDefinition experiment, int leader)
    {
        Experiment = experiment;
        Containers = experiment.Deployment.Containers;
        Leader = leader;
        for (int i = 0; i < experiment.Deployment.Hosts.Count; i++)
            _hosts[experiment.Deployment.Hosts[i].Id] = i;
        int machines = experiment.Deployment.Hosts.Count;
        Machine = new int[Containers.Count];
        for (int c = 0; c < Containers.Count; c++)
            Machine[c] = Containers[c].Host is { } host ? _hosts[host] : machines++;
        Machines = machines;
        int disks = machines;
        _diskIndexes = [.. Containers.Select((c, i) => c is { Host: not null, Volume: not null } ? disks++ : Machine[i])];
        _volumeHosts = [.. Machine.Where((_, c) => _diskIndexes[c] >= machines)];
        Origins = OriginLoad.Shares(experiment, leader);
        Validators = [.. Containers.Select(c => c.Role == NodeRole.Validator ? c.Nodes.Count : 0)];
        ValidatorCount = Validators.Sum();
        ValidatorMachines = [.. Machine.Where((_, c) => Validators[c] > 0).Distinct()];
        ValidatorDisks = [.. _diskIndexes.Where((_, c) => Validators[c] > 0).Distinct()];
        CreditSeconds = LoadWindows.CreditDelay(experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count()).Seconds;
        _streamMap = StreamPaths.Of(experiment);
        (_stores, _disks) = (new StoreModel?[Containers.Count], new DiskModel?[disks]);
        _members = [.. experiment.FirstMembers];
    }

    public ExperimentDefinition Experiment { get; }

    /// <summary>Containers in deployment order.</summary>
    public IReadOnlyList<Container> Containers { get; }

    /// <summary>Index of each container's machine: its host, or a machine of its own if it has no host. Hosts come first.</summary>
    public int[] Machine { get; }

    /// <summary>Number of machines.</summary>
    public int Machines { get; }

    /// <summary>Number of disks. The disk of each machine has the index of that machine, and the volumes on hosts follow.</summary>
    public int Disks => _disks.Length;

    /// <summary>Index of the leader's container.</summary>
    public int Leader { get; }

    /// <summary>Number of validators in each container.</summary>
    public int[] Validators { get; }

    /// <summary>The machines that run validators.</summary>
    public int[] ValidatorMachines { get; }

    /// <summary>The disks that validators use.</summary>
    public int[] ValidatorDisks { get; }

    public int ValidatorCount { get; }

    /// <summary>Admitting nodes with the index of their container and their share of the load.</summary>
    public (NodeId Node, int Container, double Share)[] Origins { get; }

    /// <summary>A validator returns credit to an origin after at most this time.</summary>
    public double CreditSeconds { get; }

    /// <summary>Number of different values of <see cref="Party.Loop"/>.</summary>
    public int Parties => (2 * Containers.Count) + 1 + Origins.Length;

    /// <summary>The leader alone.</summary>
    public Party Leading => new(Leader, 2 * Containers.Count);

    /// <summary>All nodes of a container, in equal parts.</summary>
    public static Party All(int container) => new(container, container);

    /// <summary>The nodes of a container in equal parts, without the leader unless it is alone there.</summary>
    public Party Others(int container) =>
        container == Leader && Validators[container] == 1 ? Leading : new(container, Containers.Count + container);

    /// <summary>One of <see cref="Origins"/>.</summary>
    public Party Origin(int index) =>
        Origins[index].Node == Containers[Leader].Nodes[0] ? Leading : new(Origins[index].Container, (2 * Containers.Count) + 1 + index);

    /// <summary>The validators from which nodes take the committed stream, in a network that is planned for a rate.</summary>
    public PublisherOrder PublishersAt(double tps) => _streamMap.Under(Containers[Leader].Nodes[0], tps);

    /// <summary>Number of business and slim nodes in container To that receive the committed stream from nodes in container From, in a
    /// network that is planned for a rate.</summary>
    public SortedDictionary<(int From, int To), int> FeedsAt(double tps)
    {
        PublisherOrder order = PublishersAt(tps);
        return _feeds.TryGetValue(order, out SortedDictionary<(int From, int To), int>? known) ? known : _feeds[order] = FeedsOf(order);
    }

    /// <summary>The host of a machine; null when the machine is a container without a host.</summary>
    public Host? HostOf(int machine) => machine < Experiment.Deployment.Hosts.Count ? Experiment.Deployment.Hosts[machine] : null;

    public string NameOf(int machine) => HostOf(machine)?.Id ?? Containers[Array.IndexOf(Machine, machine)].Id;

    /// <summary>NIC bandwidth of a machine in each direction.</summary>
    public Bandwidth NicOf(int machine) => HostOf(machine)?.Nic ?? Experiment.Network.Nic;

    /// <summary>Index of the disk that a container uses: its volume, or the disk of its machine.</summary>
    public int DiskIndexOf(int container) => _diskIndexes[container];

    /// <summary>The speed of a disk, by its index.</summary>
    public DiskModel DiskOf(int disk) =>
        _disks[disk] ??= DiskModel.Of(Experiment.Costs, HostOf(disk) is { } host ? host.Disk : Containers[FirstOn(disk)].Volume);

    /// <summary>The speed of the disk that a container uses.</summary>
    public DiskModel DiskUsedBy(int container) => DiskOf(_diskIndexes[container]);

    /// <summary>The host or container that has a disk.</summary>
    public string OwnerOf(int disk) => HostOf(disk)?.Id ?? Containers[FirstOn(disk)].Id;

    /// <summary>Index of the first container that uses a disk; -1 if none does.</summary>
    public int FirstOn(int disk) => Array.IndexOf(_diskIndexes, disk);

    /// <summary>Cores that all containers of a host and the load driver on it keep busy.</summary>
    public double CoresOnHost(Demand demand, int host) =>
        Enumerable.Range(0, Containers.Count).Where(c => Machine[c] == host).Sum(c => demand.Cores(c, withFollowing: true))
        + (HostOf(host)!.Id == Experiment.Workload.ClientHost ? demand.DriverCores : 0) + CoresForDisk(demand, host);

    /// <summary>The part of <see cref="CoresOnHost"/> that the host takes for its disk and volumes, outside all containers.</summary>
    public double CoresForDisk(Demand demand, int host)
    {
        NodeCosts costs = Experiment.Costs.Node;
        (double written, double blocks) = (demand.Durable[host] + demand.Background[host], demand.Blocks[host]);
        for (int volume = Machines; volume < Disks; volume++)
        {
            if (_volumeHosts[volume - Machines] == host)
                (written, blocks) = (written + demand.Durable[volume] + demand.Background[volume], blocks + demand.Blocks[volume]);
        }
        return ((blocks * costs.Of(NodeCost.HostPerRead)) + (written * costs.Of(NodeCost.HostPerWrittenByte))) / 1e9;
    }

    /// <summary>The store of each node in a container.</summary>
    public StoreModel StoreOf(int container) => _stores[container] ??=
        container > 0 && _stores[container - 1] is { } before && AreAlike(Containers[container - 1], Containers[container])
            ? before : StoreModel.Of(Experiment, Containers[container]);

    /// <summary>Whether two containers share a machine. Traffic between them then bypasses the NIC.</summary>
    public bool IsLocal(int from, int to) => Machine[from] == Machine[to];

    /// <summary>The link between two containers on different machines.</summary>
    public LinkModel Link(int from, int to)
    {
        if (Experiment.Network.Links.Count == 0)
            return Experiment.Network.Default;
        _places ??= Places();
        (int, int) pair = (_places[from], _places[to]);
        return _links.TryGetValue(pair, out LinkModel? link) ? link : _links[pair] = Experiment.Network.Between(
            Containers[from].Nodes[0].ToString(), Containers[from].Region, Containers[to].Nodes[0].ToString(), Containers[to].Region);
    }

    /// <summary>Mean one-way latency, seconds.</summary>
    public double Latency(int from, int to) => (IsLocal(from, to) ? Experiment.Network.Local.Latency : Link(from, to).Latency).Mean.Seconds;

    /// <summary>Mean round-trip latency, seconds.</summary>
    public double RoundTrip(int from, int to) => Latency(from, to) + Latency(to, from);

    /// <summary>Number of members other than the admitting node.</summary>
    public int CopiesFrom(NodeId origin) => _members.Count - (_members.Contains(origin) ? 1 : 0);

    /// <summary>Seconds from closing a batch until it is final on an idle network: the round trip to the slowest validator plus its disk
    /// write, or only the disk write if the leader is alone.</summary>
    public double Round() => _round ??= Containers.Select((c, i) => (Container: c, Index: i))
        .Where(c => c.Container.Role == NodeRole.Validator)
        .Max(c => (c.Index == Leader && Validators[c.Index] == 1 ? 0 : RoundTrip(Leader, c.Index))
            + (Experiment.Storage.Sync == SyncMode.None ? 0 : DiskUsedBy(c.Index).SyncLatency.Seconds));

    /// <summary>One container for each kind of place that can affect the limits of a leader there; at most 16.</summary>
    public static IReadOnlyList<int> LeaderKinds(ExperimentDefinition experiment)
    {
        Func<string?, string?> kindOf = HostKinds(experiment.Deployment);
        return [.. experiment.Deployment.Containers.Index().Where(c => c.Item.Role == NodeRole.Validator)
            .DistinctBy(c => (kindOf(c.Item.Host), c.Item.Cores, c.Item.Nodes.Count, c.Item.Region, c.Item.CpuLimit, c.Item.Volume))
            .Select(c => c.Index).Take(16)];
    }

    /// <summary>Maps the ID of a host to a name that it shares with the hosts of the same machine type that run the same.</summary>
    public static Func<string?, string?> HostKinds(Deployment deployment)
    {
        if (deployment.Hosts.All(host => host.Machine is null))
            return id => id;
        ILookup<string?, string> runs = deployment.Containers.ToLookup(c => c.Host, c => $"{c.Role} {c.Nodes.Count}");
        var kinds = deployment.Hosts.ToDictionary(host => host.Id,
            host => host.Machine is null ? host.Id : $"{host.Machine} {host.Cores} {string.Join(' ', runs[host.Id])}");
        return id => id is null ? null : kinds[id];
    }

    /// <summary>Whether two containers differ only in their names and those of their nodes.</summary>
    private static bool AreAlike(Container one, Container other) =>
        one.Nodes.Count == other.Nodes.Count && one with { Id = other.Id, Nodes = other.Nodes } == other;

    /// <summary>Counts what validators send, and what observers in a tree relay.</summary>
    private SortedDictionary<(int From, int To), int> FeedsOf(PublisherOrder order)
    {
        var containerOf = _streamMap.Subscribers.ToDictionary(s => s.Id, s => s.Container);
        IEnumerable<(int From, int To)> relayed =
            Experiment.Observers.Edges(Experiment.Deployment).Select(edge => (containerOf[edge.Parent], containerOf[edge.Child]));
        IEnumerable<(int From, int To)> published = order.Feeds.Select(feed => (feed.Publisher.Container, feed.Subscriber.Container));
        return new(published.Concat(relayed).CountBy(feed => feed).ToDictionary());
    }

    /// <summary>For each container, the first one that no link tells apart from it. A table of all pairs would take gigabytes.</summary>
    private int[] Places()
    {
        HashSet<string> named = new(Experiment.Network.Links.SelectMany(l => new[] { l.From, l.To }), StringComparer.Ordinal);
        Dictionary<string, int> firsts = new(StringComparer.Ordinal);
        return [.. Containers.Select((c, i) =>
            named.Contains(c.Nodes[0].ToString()) || firsts.TryAdd(c.Region ?? "", i) ? i : firsts[c.Region ?? ""])];
    }
}
