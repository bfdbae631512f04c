using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;
using static Aurigraph.Capacity.Hardware.KeyText;

namespace Aurigraph.Capacity.Planning;

/// <summary>Raises the limits that cost only memory: windows, mempools, write buffers and threads. No limit ever falls.</summary>
internal static class FlowLimits
{
    /// <summary>Ceilings of windows and mempools have no queues. At high rates, this node's threads and collections delay work for tens of
    /// milliseconds, and a node that then falls behind the committed stream must be served from disk.</summary>
    public static Design WithRoomForQueues(Design design, DesignSpace space, double tps)
    {
        ExperimentDefinition e = design.Experiment;
        if (!e.Costs.Node.IsStated)
            return design;
        double bytes = tps * e.TransactionBytes;
        int origins = e.Workload.ToLeader ? 1 : space.Conditions(e).Min(c => c.Deployment.Nodes(e.Workload.SubmitTo).Count());
        ByteCount AtLeast(ByteCount size, double wanted) => size.Bytes >= wanted / 2 ? size : Upwards(new ByteCount((long)wanted), 1);
        return design.With(_ => e with
        {
            Network = e.Network with { Window = AtLeast(e.Network.Window, bytes * ContainerSizes.StreamSeconds(space.Rules)) },
            Mempool = e.Mempool with { MaxBytes = AtLeast(e.Mempool.MaxBytes, 4 * SearchConstants.WindowSeconds * bytes / origins) },
        });
    }

    /// <summary>The share of a connection's window that a rate needs so that nodes do not fall out of the committed stream, by the rule
    /// of <see cref="WithRoomForQueues"/>; 0 if the costs are not those of this node.</summary>
    public static double WindowUse(ExperimentDefinition design, double tps) =>
        design.Costs.Node.IsStated ? tps * design.TransactionBytes * SearchConstants.WindowSeconds / 2 / design.Network.Window.Bytes : 0;

    /// <summary>Lets batches close by their timer and not by their count, even if one node admits the whole rate.</summary>
    public static Design WithRoomInBatches(Design design, double tps) => design.With(e =>
        tps * e.Batching.MaxDelay.Seconds is var arriving && arriving <= e.Batching.MaxTransactions ? e
        : e.WithBatchesOf((int)Math.Min(1e6, Math.Pow(10, Math.Ceiling(Math.Log10(arriving))))));

    /// <summary>Raises the limit behind an overloaded resource. Changes nothing if there is none.</summary>
    /// <param name="design">The design.</param>
    /// <param name="resource">The resource.</param>
    /// <param name="use">The share of it that the design needs.</param>
    public static Design Raised(Design design, string resource, double use) => resource switch
    {
        Resources.InFlightCap =>
            design.With(e => e with { Mempool = e.Mempool with { MaxInFlight = Upwards(e.Mempool.MaxInFlight, use) } }),
        Resources.Mempool => Mempool(design, use),
        Resources.BodyWindow => BodyWindow(design, use),
        Resources.Window or Resources.AppendWindow =>
            design.With(e => e with { Network = e.Network with { Window = Upwards(e.Network.Window, use) } }),
        Resources.StoreMerging => design.With(e => WithMergeThreads(e, use)),
        Resources.Uncommitted => design.With(e => e with
        {
            Consensus = e.Consensus with { MaxUncommittedBytes = Upwards(e.Consensus.MaxUncommittedBytes, use) },
        }),
        _ => design,
    };

    /// <summary>Whether larger checkpoints relieve a resource, because more of their changes hit the same accounts.</summary>
    public static bool GainsByBuffers(string resource) => resource is Resources.Checkpoints or Resources.StoreMerging
        or Resources.EventLoop or Resources.StreamLoop or Resources.DiskBandwidth or Resources.StreamDisk;

    /// <summary>Doubles the checkpoints of changes that end early at a rate. Write buffers and memory both limit them.</summary>
    public static Design WithLargerBuffers(Design design, double tps)
    {
        ExperimentDefinition e = design.Experiment;
        bool Grows(Container c) => c.Role != NodeRole.Slim && e.Storage.Engine != StateEngine.Memory
            && StoreModel.Of(e, c).CheckpointTransactionsMax < tps * SearchConstants.CheckpointSecondsMax;
        bool IsLimitedByMemory(Container c) =>
            ProcessBudget.StateBufferOf(e, c).Bytes * c.Nodes.Count < 0.99 * (c.WriteBuffer * c.WriteBuffers).Bytes * c.Processes;
        return !design.Entries.Any(Grows) ? design : design.WithContainers(c => !Grows(c) ? c
            : IsLimitedByMemory(c) ? c with { Memory = ContainerSizes.Memory(2.0 * c.Memory.Bytes) }
            : c with { WriteBuffer = c.WriteBuffer * 2L });
    }

    /// <summary>The cores for these threads follow from their work.</summary>
    private static ExperimentDefinition WithMergeThreads(ExperimentDefinition e, double use)
    {
        int now = e.Deployment.Containers.Where(c => c.Role == NodeRole.Validator).Min(c => StoreScale.Of(e, c).MergeThreads);
        int wanted = Math.Min(StoreScale.MergeThreadsMax, (int)Math.Ceiling(now * Math.Min(use, StoreScale.MergeThreadsMax)));
        return e.Storage.Engine != StateEngine.RocksDb || wanted <= now ? e : e with { Storage = e.Storage with { MergeThreads = wanted } };
    }

    private static Design Mempool(Design design, double use)
    {
        MempoolSettings mempool = design.Experiment.Mempool;
        long size = design.Experiment.TransactionBytes;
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
            ? c with { Memory = ContainerSizes.Memory(c.FixedMemory.Bytes + ((double)bytes * c.Nodes.Count)) } : c);

    /// <summary>Multiplies a value and rounds it up to two significant digits.</summary>
    private static ByteCount Upwards(ByteCount value, double use) => new((long)Math.Min(1e12, TwoDigits(value.Bytes * use * 1.03)));

    private static int Upwards(int value, double use) => (int)Math.Min(2e9, TwoDigits(value * use * 1.03));
}
