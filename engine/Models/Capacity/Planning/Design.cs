using System.Collections.Immutable;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>An experiment with the entries of <c>deployment.containers</c> that its containers come from. A change applies to whole
/// entries, so that scenario keys can state it.</summary>
/// <param name="Experiment">The experiment.</param>
/// <param name="Counts">The number of containers of each entry, in order; each at least 1.</param>
public sealed record Design(ExperimentDefinition Experiment, IReadOnlyList<int> Counts)
{
    /// <summary>An experiment in which each container has an entry of its own.</summary>
    public Design(ExperimentDefinition experiment)
        : this(experiment, [.. experiment.Deployment.Containers.Select(_ => 1)])
    {
    }

    /// <summary>The first container of each entry.</summary>
    internal IEnumerable<Container> Entries => Enumerable.Range(0, Counts.Count).Select(Entry);

    internal IReadOnlyList<Host> Hosts => Experiment.Deployment.Hosts;

    /// <summary>Which of its containers may share a machine of a list.</summary>
    internal Sharing Sharing { get; init; }

    /// <summary>What it takes from a list of machines, by the ID of the host. The containers of an entry then differ.</summary>
    internal ImmutableDictionary<string, MachineOffer> Bought { get; init; } = ImmutableDictionary<string, MachineOffer>.Empty;

    /// <summary>The volumes that archives have to themselves, by the ID of the container.</summary>
    internal ImmutableDictionary<string, DiskOffer> Volumes { get; init; } = ImmutableDictionary<string, DiskOffer>.Empty;

    /// <summary>How often to write all balances, unless the scenario says it. A short interval keeps the replay after a restart short, but
    /// many accounts take long to write.</summary>
    internal static Duration CheckpointIntervalFor(ExperimentDefinition scenario) =>
        scenario.Storage.CheckpointInterval ?? Duration.FromSeconds(scenario.Workload.Accounts.Count > 1e7 ? 30 : 5);

    /// <summary>Makes a change, and returns the scenario keys that state it.</summary>
    public IReadOnlyList<PlanChange> Apply(Change change) =>
    [
        .. DesignKey.Values(this).Zip(DesignKey.Values(change(this)), (old, key) => new PlanChange(key.Path, old.Text, key.Text))
            .Where(key => key.To != key.From && key.To != DesignKey.Unused),
    ];

    /// <summary>The index of the entry that a container comes from.</summary>
    internal int EntryOf(string container)
    {
        int before = Experiment.Deployment.Containers.TakeWhile(c => c.Id != container).Count();
        return Counts.TakeWhile(count => (before -= count) >= 0).Count();
    }

    /// <summary>Puts a disk in the place of those that meet a condition. Their sizes stay.</summary>
    internal Design WithDisk(DiskSpeed disk, Func<DiskModel, bool> isReplaced) => WithHosts((host, _) =>
            host.Disk is { StatesSpeed: true } own && isReplaced(DiskModel.Of(Experiment.Costs, own))
                ? host with { Disk = disk.OnHost(own.Size) } : host)
        .With(e => isReplaced(DiskModel.Of(e.Costs)) ? e with { Costs = DiskSpeed.In(e.Costs, disk.Model) } : e);

    /// <summary>The first container of an entry.</summary>
    internal Container Entry(int index) => Experiment.Deployment.Containers[Counts.Take(index).Sum()];

    internal Design With(Func<ExperimentDefinition, ExperimentDefinition> change) => this with { Experiment = change(Experiment) };

    /// <summary>Changes all containers. The change must treat those of an entry alike, and keep their nodes.</summary>
    internal Design WithContainers(Func<Container, Container> change) =>
        With(e => e with { Deployment = e.Deployment with { Containers = [.. e.Deployment.Containers.Select(change)] } });

    /// <summary>Changes the containers of one entry. The change must keep their nodes.</summary>
    internal Design WithEntry(int index, Func<Container, Container> change)
    {
        (int first, int at) = (Counts.Take(index).Sum(), -1);
        return WithContainers(c => ++at >= first && at < first + Counts[index] ? change(c) : c);
    }

    /// <summary>Changes the entries that have one of some containers, or all entries if that is null.</summary>
    public Design WithEntries(IEnumerable<Container>? only, Func<Container, Container> change) => only is null ? WithContainers(change)
        : only.Select(c => EntryOf(c.Id)).Distinct().Aggregate(this, (design, entry) => design.WithEntry(entry, change));

    /// <summary>Changes the hosts of some containers, or all hosts if that is null.</summary>
    public Design WithHostsOf(IEnumerable<Container>? only, Func<Host, Host> change) =>
        WithHosts((host, _) => only?.Any(c => c.Host == host.Id) == false ? host : change(host));

    internal Design WithHosts(Func<Host, int, Host> change) =>
        With(e => e with { Deployment = e.Deployment with { Hosts = [.. e.Deployment.Hosts.Select(change)] } });

    /// <summary>Gives the entries of a role other numbers of containers, and of nodes in each.</summary>
    public Design Shaped(NodeRole role, Func<(int Count, int Nodes), (int Count, int Nodes)> shape) => Shaped(entry =>
        (Counts[entry], Entry(entry).Nodes.Count) is var stated && Entry(entry).Role == role ? shape(stated) : stated);

    /// <summary>Gives each entry a number of containers and of nodes in each, and numbers them as a scenario file would.</summary>
    internal Design Shaped(Func<int, (int Count, int Nodes)> shapeOf)
    {
        List<Container> containers = [];
        List<int> counts = [];
        Dictionary<NodeRole, (int Containers, int Nodes)> made = [];
        foreach ((int index, Container model) in Entries.Index())
        {
            (int count, int nodes) = shapeOf(index);
            counts.Add(count);
            for (int i = 0; i < count; i++)
            {
                (int before, int numbered) = made.GetValueOrDefault(model.Role);
                made[model.Role] = (before + 1, numbered + nodes);
                containers.Add(Holding(model, nodes, Experiment.Deployment.IsProcessPerNode ? nodes : 1) with
                {
                    Id = $"{model.Role.ToString().ToLowerInvariant()}-container-{before + 1}",
                    Nodes = [.. Enumerable.Range(numbered + 1, nodes).Select(k => new NodeId(model.Role, k))],
                });
            }
        }
        return (With(e => e with { Deployment = e.Deployment with { Containers = containers } }) with { Counts = counts }).WithBalances();
    }

    /// <summary>Gives the state stores other caches, as far as they look anything up. The size is asked once for each entry.</summary>
    internal Design WithCaches(Func<Container, ByteCount> cache)
    {
        Design design = this;
        if (!Experiment.LooksUpState())
            return design;
        foreach ((int index, Container entry) in Entries.Index().Where(e => e.Item.Role != NodeRole.Slim || Experiment.Storage.IsOnDisk))
        {
            ByteCount size = cache(entry);
            design = design.WithEntry(index, c => c.WithCache(Experiment.Storage, size));
        }
        return design;
    }

    /// <summary>Sets where accounts are held, and how often they are written whole. Accounts that move to the disk get a small cache, and
    /// records keep theirs.</summary>
    internal Design WithState(StateMode state, Duration? checkpoints) =>
        (state, checkpoints) == (Experiment.Storage.State, Experiment.Storage.CheckpointInterval) ? this
        : With(e => e with { Storage = e.Storage with { State = state, CheckpointInterval = checkpoints } })
            .WithContainers(c => WithCacheFor(state, c)).WithBalances();

    private Container WithCacheFor(StateMode state, Container container)
    {
        bool keepsRecords = Experiment.RecordLimits().HasRecords && container.Role != NodeRole.Slim;
        ByteCount cache = Experiment.Storage.IsOnDisk || keepsRecords ? container.CacheIn(Experiment.Storage) : new ByteCount(64_000_000);
        return container with { StateCache = cache, RecordCache = keepsRecords && state == StateMode.Memory ? cache : ByteCount.Zero };
    }

    /// <summary>With accounts in memory, the balances of its nodes take the place of a container's cache.</summary>
    private Design WithBalances()
    {
        (StorageSettings storage, long accounts) = (Experiment.Storage, Experiment.Workload.Accounts.Count);
        long ofNode = storage.WritesWholeCheckpoints ? WholeCheckpoint.MemoryOf(accounts, storage.Nonces).Bytes
            : storage.UsedAccountBytes * accounts;
        return storage.IsOnDisk || storage.Engine == StateEngine.Memory ? this : WithContainers(
            c => c with { StateCache = c.RecordCache + new ByteCount(c.Role == NodeRole.Slim ? 0 : ofNode * c.Nodes.Count / c.Processes) });
    }

    /// <summary>A runtime base that the scenario does not state follows the nodes of a process.</summary>
    private static Container Holding(Container model, int nodes, int processes) => model with
    {
        Processes = processes,
        RuntimeBase = model.RuntimeBase == ProcessBudget.Reserve(model.Role, model.Nodes.Count / model.Processes)
            ? ProcessBudget.Reserve(model.Role, nodes / processes) : model.RuntimeBase,
    };
}
