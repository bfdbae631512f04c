using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Units;
using static Aurigraph.Capacity.Planning.SearchConstants;

namespace Aurigraph.Capacity.Planning;

/// <summary>Gives containers and hosts the cores and the memory that a rate needs. Nothing ever gets less than it has.</summary>
/// <param name="space">Says under which losses the rate must be carried.</param>
/// <param name="shortage">Has the load, and the rate with its margin.</param>
internal sealed class ContainerSizes(DesignSpace space, Shortage shortage)
{
    private const double LogBytes = 32e6;

    /// <summary>The most that a scenario may state.</summary>
    private const double MemoryBytesMax = 1e12;

    /// <summary>Some records are read from disk with any cache. Fewer reads for each transaction than this count as none.</summary>
    private const double RecordReadsMin = 0.001;

    private readonly double _tps = shortage.Tps;

    /// <summary>The time whose bodies the window of a connection holds. A node that falls out of it is served from disk, and on slow disks
    /// may never catch up, so a recommendation has more.</summary>
    public static double StreamSeconds(PlanRules rules) => (rules.IsForOrder ? 3 : 1) * WindowSeconds;

    /// <summary>Rounds up to a size that one would order.</summary>
    public static ByteCount Memory(double bytes)
    {
        long step = bytes <= 1_792_000_000 ? 256_000_000 : 1_000_000_000;
        return new ByteCount(Math.Max(1, (long)Math.Ceiling(Math.Min(bytes, MemoryBytesMax) / step)) * step);
    }

    /// <summary>Doubles the cache of a container until no read of an account or a record misses it.</summary>
    /// <param name="experiment">A design with accounts on disk, or with records.</param>
    /// <param name="container">One of its containers.</param>
    public static ByteCount WholeCache(ExperimentDefinition experiment, Container container) =>
        CacheWithout(experiment, container, store => store.DiskReadsPerTransaction > (store.Records is null ? 0 : RecordReadsMin));

    /// <summary>Doubles the cache of a container until it holds the filters and indexes of its records.</summary>
    public static ByteCount IndexCache(ExperimentDefinition experiment, Container container) =>
        CacheWithout(experiment, container, store => store.Records?.IndexBlocks > 0);

    private static ByteCount CacheWithout(ExperimentDefinition experiment, Container container, Func<StoreModel, bool> reads)
    {
        bool IsTooSmall(ByteCount cache) => reads(StoreModel.Of(experiment, container.WithCache(experiment.Storage, cache)));
        List<ByteCount> sizes = [container.CacheIn(experiment.Storage)];
        if (container.Role == NodeRole.Slim || !IsTooSmall(sizes[0]))
            return sizes[0];
        while (sizes[^1].Bytes < MemoryBytesMax / 4)
            sizes.Add(new ByteCount(Math.Max(64_000_000, 2 * sizes[^1].Bytes)));
        // A larger cache never misses more. A search asks this for each of its layouts, so it pays to bisect.
        (int small, int enough) = (0, sizes.Count - 1);
        while (enough - small > 1)
        {
            int middle = (small + enough) / 2;
            (small, enough) = IsTooSmall(sizes[middle]) ? (middle, enough) : (small, middle);
        }
        return sizes[enough];
    }

    /// <summary>Adds memory, and makes each host as large as its containers.</summary>
    /// <param name="design">The design.</param>
    /// <param name="isTrusted">Whether a container keeps its memory if it holds no more than it does in the scenario, and that
    /// fits.</param>
    public Design WithMemory(Design design, bool isTrusted)
    {
        foreach ((int index, Container entry) in design.Entries.Index().ToList())
        {
            double outcomes = entry.Nodes.Count * OutcomeMemory.SpareNeeded(design.Experiment, entry.Role, _tps);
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

    /// <summary>Lets the contracts of a mix use twice the threads that the rate needs. A node never uses more than it has cores, and idle
    /// threads cost nothing.</summary>
    public Design WithThreads(Design design) => design.With(e =>
        (int)Math.Ceiling(2 * ContractThreads(e)) is var threads && threads > e.ApplyParallelism
            ? e with { ApplyParallelism = threads } : e);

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

    /// <summary>The cores that the rate keeps busy in each container, and the threads on each host, under the worst condition. An
    /// order also needs the cores that keep it within the limit on utilisation at its load.</summary>
    public (Func<Container, double> OfContainer, double[] OfHost) BusyCores(Design design)
    {
        ExperimentDefinition whole = design.Experiment;
        var kinds = whole.Deployment.Containers.ToDictionary(c => c.Id, KindOf, StringComparer.Ordinal);
        Dictionary<(NodeRole, int), double> ofKind = [];
        double[] ofHost = new double[design.Hosts.Count];
        // A rare call needs little CPU time on average, but everything waits for it. On a core that it shares, it takes far longer.
        int coresForCalls = space.Rules.IsForOrder && RareCalls.KindsOf(whole, space.Target).Length > 0 ? 1 : 0;
        double running = whole.Pauses is { } pauses ? pauses.Every.Mean.Seconds / (pauses.Every.Mean + pauses.Length.Mean).Seconds : 1;
        foreach (Layout layout in space.Conditions(whole).SelectMany(e => Layout.LeaderKinds(e).Select(leader => new Layout(e, leader))))
        {
            var model = new DemandModel(layout);
            Demand demand = model.At(_tps);
            double[] atLoad = space.Rules.IsForOrder
                ? Strain.OfCores(layout, model.At(shortage.Load)) : new double[layout.Containers.Count];
            foreach ((int c, Container container) in layout.Containers.Index())
            {
                // Collections take all cores of a container from its work, however many it gets.
                double lost = container is { Processes: 1, Host: null, HasQuota: false } ? Math.Min(0.95, demand.Paused[c]) : 0;
                double cores = (demand.Cores(c, withFollowing: true) - (lost * container.Cores)) / Math.Max(0.05, running - lost);
                cores = Math.Max(cores, atLoad[c] / space.Rules.UtilisationMax);
                // Contracts run only between pauses, and a design that lacks one thread for them gains nothing from other parts.
                double threads = Math.Min(whole.ApplyParallelism, ContractThreads(whole, Math.Max(0.05, running - demand.Paused[c])));
                if (container.Role != NodeRole.Slim)
                    cores = Math.Max(cores + (coresForCalls * container.Nodes.Count), threads);
                ofKind[kinds[container.Id]] = Math.Max(ofKind.GetValueOrDefault(kinds[container.Id]), cores);
            }
            for (int h = 0; h < ofHost.Length; h++)
                ofHost[h] = Math.Max(ofHost[h], layout.CoresOnHost(demand, h) / running / design.Hosts[h].SmtYield);
        }
        return (container => ofKind[KindOf(container)], ofHost);
    }

    private double ContractThreads(ExperimentDefinition design, double runningShare = 1) =>
        design.Workload.Mix is null ? 0 : Math.Min(ContractThreadsMax, ExecutionModel.Of(design).ThreadsFor(_tps / runningShare));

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
    public double Needed(ExperimentDefinition experiment, Container container, bool withOutcomes = true)
    {
        double size = experiment.TransactionBytes;
        int origins = Math.Max(1, experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count());
        double Window(double share) =>
            Math.Min(experiment.Network.Window.Bytes, 256e3 + (_tps * share * size * StreamSeconds(space.Rules)));
        double ofNode = container.Role == NodeRole.Validator
            ? LogBytes + (2 * origins * (experiment.Batching.Window?.Bytes ?? Window(1.0 / origins))) : 2 * Window(1);
        if (container.Role == experiment.Workload.SubmitTo)
            ofNode += experiment.Mempool.MaxBytes.Bytes + (Math.Min(experiment.Mempool.MaxBytes.Bytes / size,
                5 * WindowSeconds * _tps / (experiment.Workload.ToLeader ? 1 : origins)) * ((4 * size) + 640));
        ofNode += withOutcomes ? OutcomeMemory.SpareNeeded(experiment, container.Role, _tps) : 0;
        var store = StoreModel.Of(experiment, container);
        ofNode += 3 * store.ChangedBytes(Math.Min(store.CheckpointTransactionsMax, _tps * StoreModel.CheckpointInterval.Seconds));
        // A validator sets aside an eighth of its memory for the log between whole checkpoints.
        return ((container.FixedMemory.Bytes / FixedShare) + (ofNode * container.Nodes.Count)) * (store.Whole is null ? 1 : 8.0 / 7);
    }
}
