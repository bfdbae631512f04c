using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Gives containers and hosts the cores and the memory that a rate needs. Nothing ever gets less than it has.</summary>
/// <param name="space">Says under which losses the rate must be carried.</param>
/// <param name="tps">The rate, transactions per second.</param>
/// <param name="margin">Names the resources that need <see cref="Margin.TightFactor"/> times the rate.</param>
internal sealed class Sizing(DesignSpace space, double tps, Margin margin)
{
    /// <summary>Windows should hold the bodies of this time, and mempools the transactions of a few times as long.</summary>
    public const double WindowSeconds = 0.1;

    /// <summary>What is set aside before the first transaction may take this share of the memory, as in the catalog.</summary>
    private const double FixedShare = 0.75;

    private const double LogBytes = 32e6;

    /// <summary>The most that a scenario may state.</summary>
    private const double MemoryBytesMax = 1e12;

    /// <summary>The time whose bodies the window of a connection holds. A node that falls out of it is served from disk, and on slow disks
    /// may never catch up, so a recommendation has more.</summary>
    public double StreamSeconds => space.Rules.IsForOrder ? 3 * WindowSeconds : WindowSeconds;

    /// <summary>The smallest hardware that there is, for <see cref="Repair"/> to build on.</summary>
    /// <param name="design">The design.</param>
    /// <param name="space">The parts that are for sale.</param>
    /// <param name="disk">The disk to begin with; null to keep the present one.</param>
    public static Design Stripped(Design design, DesignSpace space, DiskSpeed? disk)
    {
        Bandwidth nic = space.Parts.Nics[0].Bandwidth;
        // An unlimited resource has no price. A smaller container saves nothing on a server that the user has.
        HashSet<string?> owned = [.. design.Hosts.Where((_, index) => space.Rules.IsForOrder && space.OwnsHost(index)).Select(h => h.Id)];
        Design small = design.WithContainers(c => owned.Contains(c.Host) ? c : c with { Cores = Math.Min(1, c.Cores), Memory = Memory(0) })
            .WithHosts((h, _) =>
                h with { Cores = Math.Min(2, h.Cores), Memory = Memory(0), Nic = h.Nic?.IsUnlimited == false ? nic : h.Nic })
            .With(e => e.Network.Nic.IsUnlimited ? e : e with { Network = e.Network with { Nic = nic } });
        return disk is null ? small : small.WithDisk(disk, old => !old.Writes.IsUnlimited);
    }

    /// <summary>Rounds up to a size that one would order.</summary>
    public static ByteCount Memory(double bytes)
    {
        long step = bytes <= 1_792_000_000 ? 256_000_000 : 1_000_000_000;
        return new ByteCount(Math.Max(1, (long)Math.Ceiling(Math.Min(bytes, MemoryBytesMax) / step)) * step);
    }

    /// <summary>Adds memory, and makes each host as large as its containers.</summary>
    /// <param name="design">The design.</param>
    /// <param name="isTrusted">Whether a container keeps its memory if it holds no more than it does in the scenario, and that
    /// fits.</param>
    public Design WithMemory(Design design, bool isTrusted)
    {
        foreach ((int index, Container entry) in design.Entries.Index().ToList())
        {
            double outcomes = entry.Nodes.Count * OutcomeMemory.SpareNeeded(design.Experiment, entry.Role, tps);
            bool keeps = isTrusted && entry.FixedMemory.Bytes + outcomes <= entry.Memory.Bytes
                && entry.FixedMemory <= space.Now.Entry(index).FixedMemory;
            if (!keeps && Math.Max(Needed(design.Experiment, entry), Sold(entry)) is var needed && needed > entry.Memory.Bytes)
                design = design.WithEntry(index, c => c with { Memory = Memory(needed) });
        }
        Deployment deployment = design.Experiment.Deployment;
        return design.WithHosts((host, index) =>
        {
            long[] limits = [0, .. deployment.Containers.Where(c => c.Host == host.Id).Select(c => c.Memory.Bytes)];
            long all = limits.Sum() + deployment.Infrastructure.Where(i => i.Host == host.Id).Sum(i => i.Memory.Bytes);
            bool fits = isTrusted && HostCapacity.MissingMemory(deployment, index) == 0 && limits.Max() <= host.Memory.Bytes;
            double cores = deployment.Containers.Where(c => c.Host == host.Id).Select(c => c.Cores).DefaultIfEmpty().Max();
            return host with { Cores = OfHost(host, cores), Memory = fits || all <= host.Memory.Bytes ? host.Memory : Memory(all) };
        });
    }

    /// <summary>Adds cores. Containers of one role and density get what the busiest of them needs, because any may hold the
    /// leader.</summary>
    public Design WithCores(Design design)
    {
        (Func<Container, double> ofContainer, double[] ofHost) = BusyCores(design);
        return design.WithContainers(c => c with { Cores = Enough(c.Cores, ofContainer(c)) }).WithHosts((host, h) => host with
        {
            Cores = OfHost(host, ofHost[h] + design.Experiment.Deployment.Infrastructure.Where(i => i.Host == host.Id).Sum(i => i.Cores)),
        });
    }

    /// <summary>The cores that the rate keeps busy in each container, and the threads on each host, under the worst condition.</summary>
    public (Func<Container, double> OfContainer, double[] OfHost) BusyCores(Design design)
    {
        ExperimentDefinition whole = design.Experiment;
        var kinds = whole.Deployment.Containers.ToDictionary(c => c.Id, KindOf, StringComparer.Ordinal);
        Dictionary<(NodeRole, int), double> ofKind = [];
        double[] ofHost = new double[design.Hosts.Count];
        double running = whole.Pauses is { } pauses ? pauses.Every.Mean.Seconds / (pauses.Every.Mean + pauses.Length.Mean).Seconds : 1;
        foreach (Layout layout in space.Conditions(whole).SelectMany(e => Layout.LeaderKinds(e).Select(leader => new Layout(e, leader))))
        {
            var model = new DemandModel(layout);
            Demand demand = model.At(tps), higher = margin.Tight.Count == 0 ? demand : model.At(tps * margin.TightFactor);
            foreach ((int c, Container container) in layout.Containers.Index())
            {
                // Collections take all cores of a container from its work, however many it gets.
                Demand own = margin.Tight.Contains(Margin.CoresOf(container.Role)) ? higher : demand;
                double lost = container is { Processes: 1, Host: null, HasQuota: false } ? Math.Min(0.95, own.Paused[c]) : 0;
                double cores = (own.Cores(c, withFollowing: true) - (lost * container.Cores)) / Math.Max(0.05, running - lost);
                ofKind[kinds[container.Id]] = Math.Max(ofKind.GetValueOrDefault(kinds[container.Id]), cores);
            }
            for (int h = 0; h < ofHost.Length; h++)
                ofHost[h] = Math.Max(ofHost[h], layout.CoresOnHost(demand, h) / running / design.Hosts[h].SmtYield);
        }
        return (container => ofKind[KindOf(container)], ofHost);
    }

    /// <summary>Machines are hardly sold with less than 2 GB for each core, so an order of parts has that.</summary>
    private double Sold(Container container) =>
        space.Rules is { IsForOrder: true, Machines: null } && container.Host is null ? 2e9 * container.Cores : 0;

    private static (NodeRole, int) KindOf(Container container) => (container.Role, container.Nodes.Count);

    /// <summary>Hardware threads may come in pairs.</summary>
    private int OfHost(Host host, double needed) =>
        needed <= host.Cores ? host.Cores : 2 * (int)Math.Ceiling(Enough(host.Cores, needed) / 2);

    private double Enough(double cores, double needed) =>
        needed <= cores ? cores : Math.Max(cores, Math.Min(space.Parts.CoresMax, Math.Ceiling(needed * (1 - 1e-9))));

    /// <summary>A generous estimate: memory is cheap, and a container that exceeds its limit dies.</summary>
    private double Needed(ExperimentDefinition experiment, Container container)
    {
        double size = OriginLoad.BytesPerTransaction(experiment);
        int origins = Math.Max(1, experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count());
        double Window(double share) => Math.Min(experiment.Network.Window.Bytes, 256e3 + (tps * share * size * StreamSeconds));
        double ofNode = container.Role == NodeRole.Validator
            ? LogBytes + (2 * origins * (experiment.Batching.Window?.Bytes ?? Window(1.0 / origins))) : 2 * Window(1);
        if (container.Role == experiment.Workload.SubmitTo)
            ofNode += experiment.Mempool.MaxBytes.Bytes + (Math.Min(experiment.Mempool.MaxBytes.Bytes / size,
                5 * WindowSeconds * tps / (experiment.Workload.ToLeader ? 1 : origins)) * ((4 * size) + 640));
        ofNode += OutcomeMemory.SpareNeeded(experiment, container.Role, tps);
        var store = StoreModel.Of(experiment, container);
        ofNode += 3 * store.ChangedBytes(Math.Min(store.CheckpointTransactionsMax, tps * StoreModel.CheckpointInterval.Seconds));
        // A validator sets aside an eighth of its memory for the log between whole checkpoints.
        return ((container.FixedMemory.Bytes / FixedShare) + (ofNode * container.Nodes.Count)) * (store.Whole is null ? 1 : 8.0 / 7);
    }
}
