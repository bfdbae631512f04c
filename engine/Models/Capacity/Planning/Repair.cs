using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;
using Aurigraph.Units;
using static Aurigraph.Capacity.Hardware.KeyText;

namespace Aurigraph.Capacity.Planning;

/// <summary>Buys what a design lacks for a rate, one resource after another and no more than needed. Placement and the settings of the
/// protocol stay as they are, and so do fixed keys.</summary>
/// <param name="space">The rules.</param>
/// <param name="tps">The rate, transactions per second.</param>
/// <param name="margin">Names the resources that need <see cref="Margin.TightFactor"/> times the rate.</param>
/// <param name="trustsMemory">Whether the memory of the scenario counts as enough for containers that hold no more than before.</param>
internal sealed class Repair(DesignSpace space, double tps, Margin margin, bool trustsMemory)
{
    private const int RoundsMax = 48;

    /// <summary>A purchase that leaves a resource overloaded must lower its use to this share.</summary>
    private const double Progress = 0.98;

    /// <summary>Write buffers stop growing when a checkpoint holds the transactions of this time, because a <see cref="DesignTrial"/> must
    /// be able to fill them.</summary>
    private const double CheckpointSecondsMax = 10;

    /// <summary>Cores are bought last, because larger caches and buffers save CPU time.</summary>
    private static readonly string[] OfCores =
    [
        Resources.VerificationCpu, Resources.AdmissionCpu, Resources.ValidatorCpu, Resources.BusinessCpu, Resources.SlimCpu,
        Resources.Quota, Resources.HostCpu,
    ];

    private readonly Sizing _sizing = new(space, tps, margin);

    public double Tps => tps;

    /// <summary>For a recommendation, the share of a resource that the target may use.</summary>
    private double BusyMax => space.Rules.UtilisationMax / (1 + margin.Headroom);

    private PriceTable Prices => space.Parts;

    public static bool IsOfCores(string resource) => OfCores.Contains(resource);

    /// <summary>The cores that the rate keeps busy in each container of a design.</summary>
    public Func<Container, double> CoresIn(Design design) => _sizing.BusyCores(design).OfContainer;

    /// <summary>Buys all that helps.</summary>
    /// <param name="design">The design.</param>
    /// <param name="priceMax">If it is finite, only a design that carries the rate at this price or less is of interest.</param>
    /// <returns>The design with the share of each resource that it still needs, all above 1; null if it is of no interest.</returns>
    public Equipped? Of(Design design, double priceMax)
    {
        design = Fitted(WithRoomForQueues(design));
        if (Prices.Of(design.Experiment) > priceMax)
            return null;
        Dictionary<string, double> lacks = Lacks(design);
        HashSet<string> stuck = [];
        for (int round = 0; round < RoundsMax && Prices.Of(design.Experiment) <= priceMax; round++)
        {
            string? resource = lacks.Where(l => !stuck.Contains(l.Key)).OrderBy(l => OfCores.Contains(l.Key))
                .ThenByDescending(l => l.Value).Select(l => l.Key).FirstOrDefault();
            if (resource is null)
                break;
            if (Best(design, resource, lacks[resource], priceMax) is { } bought)
                (design, lacks) = bought;
            else if (double.IsFinite(priceMax) && (OfCores.Contains(resource) || !OfCores.Any(lacks.ContainsKey)))
                return null;
            else
                stuck.Add(resource);
        }
        return double.IsFinite(priceMax) && (lacks.Count > 0 || Prices.Of(design.Experiment) > priceMax) ? null : new(design, lacks);
    }

    /// <summary>The overloaded resources under the worst condition, with the share of each that the rate needs.</summary>
    public Dictionary<string, double> Lacks(Design design)
    {
        Dictionary<string, double> lacks = new(StringComparer.Ordinal);
        if (MemoryFit.Check(design.Experiment) is not null)
            return new(StringComparer.Ordinal) { [Resources.Memory] = 1e6 };
        IEnumerable<(string, double)> uses =
            space.Conditions(design.Experiment).SelectMany(Overloads).Select(o => (o.Rung.Resource, o.Use));
        foreach ((string resource, double use) in uses.Concat(Strains(design.Experiment).Where(strain => strain.Use > 1)))
            lacks[resource] = Math.Max(Math.Min(use, 1e6), lacks.GetValueOrDefault(resource));
        return lacks;
    }

    private IEnumerable<(string Resource, double Use)> Strains(ExperimentDefinition design)
    {
        if (!space.Rules.IsForOrder)
            yield break;
        foreach ((string resource, double use) in Strain.Of(design, space.Target.Tps, space.Rules.Survive))
            yield return (resource, use / BusyMax * (margin.Tight.Contains(resource) ? Margin.Relief : 1));
        if (Strain.OfStream(design, space.Target.Tps, space.Rules) is { } stream)
            yield return (stream.Resource, tps / stream.Tps);
    }

    private IEnumerable<(ResourceModel Rung, double Use)> Overloads(ExperimentDefinition design) => CeilingLadder.Overloads(design, tps)
        .Concat(margin.Tight.Count == 0 ? []
            : CeilingLadder.Overloads(design, tps * margin.TightFactor).Where(o => margin.Tight.Contains(o.Rung.Resource)));

    /// <summary>Ceilings of windows and mempools have no queues. At high rates, this node's threads and collections delay work for tens of
    /// milliseconds, and a node that then falls behind the committed stream must be served from disk.</summary>
    private Design WithRoomForQueues(Design design)
    {
        ExperimentDefinition e = design.Experiment;
        if (!e.Costs.Node.IsStated)
            return design;
        double bytes = tps * OriginLoad.BytesPerTransaction(e);
        int origins = e.Workload.ToLeader ? 1 : space.Conditions(e).Min(c => c.Deployment.Nodes(e.Workload.SubmitTo).Count());
        ByteCount AtLeast(ByteCount size, double wanted) => size.Bytes >= wanted / 2 ? size : Upwards(new ByteCount((long)wanted), 1);
        return design.With(_ => e with
        {
            Network = e.Network with { Window = AtLeast(e.Network.Window, bytes * _sizing.StreamSeconds) },
            Mempool = e.Mempool with { MaxBytes = AtLeast(e.Mempool.MaxBytes, 4 * Sizing.WindowSeconds * bytes / origins) },
        });
    }

    private Design Fitted(Design design) => space.Hold(_sizing.WithMemory(space.Hold(design), trustsMemory));

    /// <summary>The cheapest purchase that removes an overload, or else the one that lowers it most for its price.</summary>
    private (Design, Dictionary<string, double>)? Best(Design design, string resource, double use, double priceMax)
    {
        double price = Prices.Of(design.Experiment), bestGain = 0;
        (Design, Dictionary<string, double>)? best = null;
        foreach ((Design offer, double dearer) in Offers(design, resource, use).Select(Fitted)
            .Select(o => (Offer: o, Dearer: Prices.Of(o.Experiment) - price)).Where(o => price + o.Dearer <= priceMax)
            .OrderBy(o => Math.Round(o.Dearer, 6)))
        {
            Dictionary<string, double> lacks = Lacks(offer);
            if (lacks.ContainsKey(Resources.Memory))
                continue;
            if (!lacks.TryGetValue(resource, out double left))
                return (offer, lacks);
            double gain = left <= Progress * use ? Math.Log(use / left) / (Math.Max(0, dearer) + (0.01 * price) + 1e-9) : 0;
            if (gain > bestGain)
                (best, bestGain) = ((offer, lacks), gain);
        }
        return best;
    }

    private IEnumerable<Design> Offers(Design design, string resource, double use) => resource switch
    {
        _ when OfCores.Contains(resource) => [_sizing.WithCores(design)],
        _ when Margin.IsNic(resource) => Nics(design),
        Resources.DiskBandwidth or Resources.StreamDisk => [.. Caches(design), .. Buffers(design), .. Disks(design)],
        Resources.Checkpoints or Resources.StoreMerging or Resources.EventLoop or Resources.StreamLoop =>
            [.. Buffers(design), .. Disks(design)],
        Resources.LogWriter or Resources.ArchiveWriter => Disks(design),
        Resources.Apply => Caches(design),
        Resources.StoreReads => [.. Caches(design), .. Disks(design)],
        Resources.InFlightCap =>
            [design.With(e => e with { Mempool = e.Mempool with { MaxInFlight = Upwards(e.Mempool.MaxInFlight, use) } })],
        Resources.Gateway => [Gateway(design, use)],
        Resources.Mempool => [Mempool(design, use)],
        Resources.BodyWindow => [BodyWindow(design, use)],
        Resources.Window or Resources.AppendWindow =>
            [design.With(e => e with { Network = e.Network with { Window = Upwards(e.Network.Window, use) } })],
        Resources.Uncommitted => [design.With(e => e with
        {
            Consensus = e.Consensus with { MaxUncommittedBytes = Upwards(e.Consensus.MaxUncommittedBytes, use) },
        })],
        _ => [],
    };

    private IEnumerable<Design> Nics(Design design) => Prices.Nics
        .Where(nic => IsFaster(nic.Bandwidth, design.Experiment.Network.Nic, design.Hosts.Select(h => h.Nic))).Select(nic => design
        .WithHosts((h, _) => h.Nic is { } own ? h with { Nic = Faster(own, nic.Bandwidth) } : h)
        .With(e => e with { Network = e.Network with { Nic = Faster(e.Network.Nic, nic.Bandwidth) } }));

    /// <summary>Each class in the place of the disks that are narrower or read less.</summary>
    private IEnumerable<Design> Disks(Design design)
    {
        DiskModel[] present = [.. design.Hosts.Select(h => h.Disk).Append(null).Select(own => DiskModel.Of(design.Experiment.Costs, own))];
        return Prices.Disks.Select(offer => offer.Speed).Where(disk => present.Any(old => Improves(disk.Model, old)))
            .Select(disk => design.WithDisk(disk, old => Improves(disk.Model, old)));

        static bool Improves(DiskModel disk, DiskModel old) => disk.Writes.BytesPerSecond > old.Writes.BytesPerSecond
            || (disk.ReadIops > old.ReadIops && !old.Writes.IsUnlimited);
    }

    private Design Gateway(Design design, double use)
    {
        Reservation Larger(Reservation r) => r.Name == ClientTraffic.GatewayName ? r with { Cores = Math.Ceiling(r.Cores * use) } : r;
        return _sizing.WithCores(design.With(e =>
            e with { Deployment = e.Deployment with { Infrastructure = [.. e.Deployment.Infrastructure.Select(Larger)] } }));
    }

    private static bool IsFaster(Bandwidth offered, Bandwidth ofAll, IEnumerable<Bandwidth?> ofHosts) =>
        ofHosts.OfType<Bandwidth>().Append(ofAll).Any(own => offered.BytesPerSecond > own.BytesPerSecond);

    private static Bandwidth Faster(Bandwidth one, Bandwidth other) => one.BytesPerSecond >= other.BytesPerSecond ? one : other;

    /// <summary>Ever larger caches, until no read misses.</summary>
    private static IEnumerable<Design> Caches(Design design)
    {
        for (int step = 0; step < 16 && design.Entries.Any(c => Misses(design, c)); step++)
        {
            Design before = design;
            yield return design = design.WithContainers(c => !Misses(before, c) ? c
                : c with { StateCache = new ByteCount(Math.Max(64_000_000, c.StateCache.Bytes * 2)) });
        }
    }

    private static bool Misses(Design design, Container container) =>
        container.Role != NodeRole.Slim && StoreModel.Of(design.Experiment, container).DiskReadsPerTransaction > 0;

    /// <summary>Ever larger checkpoints, in which more changes hit the same accounts. Write buffers and memory both limit them.
    /// A checkpoint that outlasts its interval makes the next one larger, so buffers for more than one interval still help.</summary>
    private IEnumerable<Design> Buffers(Design design)
    {
        for (int step = 0; step < 6 && design.Entries.Any(c => Grows(design.Experiment, c)); step++)
        {
            ExperimentDefinition before = design.Experiment;
            yield return design = design.WithContainers(c => !Grows(before, c) ? c
                : IsLimitedByMemory(before, c) ? c with { Memory = Sizing.Memory(2.0 * c.Memory.Bytes) }
                : c with { WriteBuffer = c.WriteBuffer * 2L });
        }

        bool Grows(ExperimentDefinition e, Container c) => c.Role != NodeRole.Slim && e.Storage.Engine != StateEngine.Memory
            && (e.Storage.WritesWholeCheckpoints
                || StoreModel.Of(e, c).CheckpointTransactionsMax < tps * CheckpointSecondsMax);

        static bool IsLimitedByMemory(ExperimentDefinition e, Container c) => e.Storage.WritesWholeCheckpoints
            || ProcessBudget.StateBufferOf(e, c).Bytes * c.Nodes.Count < 0.99 * (c.WriteBuffer * c.WriteBuffers).Bytes * c.Processes;
    }

    private static Design Mempool(Design design, double use)
    {
        MempoolSettings mempool = design.Experiment.Mempool;
        long size = OriginLoad.BytesPerTransaction(design.Experiment);
        int wanted = Upwards((int)Math.Clamp(mempool.MaxBytes.Bytes / size, 1, mempool.MaxTransactions), use);
        MempoolSettings larger = mempool with
        {
            MaxTransactions = Math.Max(mempool.MaxTransactions, wanted),
            MaxBytes = new ByteCount(Math.Max(mempool.MaxBytes.Bytes, (long)TwoDigits((double)wanted * size))),
        };
        return Roomier(design, design.Experiment.Workload.SubmitTo, 2 * larger.MaxBytes.Bytes).With(e => e with { Mempool = larger });
    }

    private static Design BodyWindow(Design design, double use)
    {
        ByteCount window = Upwards(LoadWindows.OfBodies(design.Experiment), use);
        int origins = design.Experiment.Deployment.Nodes(design.Experiment.Workload.SubmitTo).Count();
        return Roomier(design, NodeRole.Validator, 2 * origins * window.Bytes)
            .With(e => e with { Batching = e.Batching with { Window = window } });
    }

    /// <summary>Leaves each node of a role so many bytes for its load.</summary>
    private static Design Roomier(Design design, NodeRole role, long bytes) => design.WithContainers(c =>
        c.Role == role && (c.Memory - c.FixedMemory).Bytes < bytes * c.Nodes.Count
            ? c with { Memory = Sizing.Memory(c.FixedMemory.Bytes + ((double)bytes * c.Nodes.Count)) } : c);

    /// <summary>Multiplies a value and rounds it up to two significant digits.</summary>
    private static ByteCount Upwards(ByteCount value, double use) => new((long)Math.Min(1e12, TwoDigits(value.Bytes * use * 1.03)));

    private static int Upwards(int value, double use) => (int)Math.Min(2e9, TwoDigits(value * use * 1.03));
}
