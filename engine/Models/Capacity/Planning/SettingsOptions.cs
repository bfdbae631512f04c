using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Lists what can be changed on given hardware. Each axis is a list of options, of which the first changes nothing. A design
/// takes one option of each axis, in the order of the axes: caches are sized for the nodes and buffers that were chosen before.</summary>
internal static class SettingsOptions
{
    /// <summary>The first axes set the nodes in a container, one axis for each role. Their second option is a single node.</summary>
    public const int RoleAxes = 3;

    /// <summary>The axis for the place of the balances.</summary>
    public const int StateAxis = 4;

    private const long Megabyte = 1_000_000;
    private const int LargeBatch = 100_000;

    private static readonly int[] BatchDelaysMs = [1, 2, 5, 10, 20, 50];

    /// <summary>An axis for how much may be under way: in the mempools, and on each connection.</summary>
    public static Func<Design, Design>[] Windows { get; } = [design => design, Wider(2), Wider(4)];

    /// <summary>The axes for a scenario.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="limitsFinality">Whether the service level limits finality. If not, no option lets a transaction wait longer.</param>
    public static Func<Design, Design>[][] Of(ExperimentDefinition scenario, bool limitsFinality)
    {
        IEnumerable<Func<Design, Design>>[] axes =
        [
            Nodes(scenario, NodeRole.Validator), Nodes(scenario, NodeRole.Business), Nodes(scenario, NodeRole.Slim),
            [Buffers(_ => new ByteCount(4 * Megabyte)), Buffers(stated => stated * 2L)],
            States(scenario),
            Enum.GetValues<DisseminationMode>().Select(mode => Set(e => e with { Consensus = e.Consensus with { Dissemination = mode } })),
            Waits(BatchDelaysMs, scenario.Batching.MaxDelay, limitsFinality)
                .Select(delay => Set(e => e with { Batching = e.Batching with { MaxDelay = delay } })),
            [Set(e => e.WithBatchesOf(Math.Max(e.Batching.MaxTransactions, LargeBatch)))],
            Waits([0, 10], scenario.Consensus.AppendDelay, limitsFinality)
                .Select(delay => Set(e => e with { Consensus = e.Consensus with { AppendDelay = delay } })),
            scenario.Workload.Mix is null ? [] : [Set(WithThreadForEachCore)],
        ];
        return [.. axes.Select(options => options.Prepend(design => design).ToArray())];
    }

    private static Func<Design, Design> Set(Func<ExperimentDefinition, ExperimentDefinition> change) => design => design.With(change);

    private static Func<Design, Design> Wider(long factor) => Set(e => e with
    {
        Network = e.Network with { Window = e.Network.Window * factor },
        Mempool = e.Mempool with
        {
            MaxBytes = e.Mempool.MaxBytes * factor,
            MaxTransactions = (int)Math.Min(int.MaxValue, e.Mempool.MaxTransactions * factor),
        },
    });

    private static ExperimentDefinition WithThreadForEachCore(ExperimentDefinition design) => design with
    {
        ApplyParallelism = Math.Min(SearchConstants.ContractThreadsMax, design.Deployment.Containers.Max(c => c.WholeCores)),
    };

    private static IEnumerable<Duration> Waits(int[] milliseconds, Duration stated, bool mayBeLonger) =>
        milliseconds.Select(ms => Duration.FromMilliseconds(ms)).Where(wait => mayBeLonger || wait < stated);

    /// <summary>More nodes in a container help only where they admit transactions, because each has one event loop.</summary>
    private static IEnumerable<Func<Design, Design>> Nodes(ExperimentDefinition scenario, NodeRole role)
    {
        int[] counts = role == NodeRole.Validator ? [1, 2, 3] : role == scenario.Workload.SubmitTo ? [1, 2, 3] : [1];
        return counts.Select<int, Func<Design, Design>>(nodes => design =>
            design.Shaped(i => (design.Counts[i], design.Entry(i).Role == role ? nodes : design.Entry(i).Nodes.Count)));
    }

    private static Func<Design, Design> Buffers(Func<ByteCount, ByteCount> size) =>
        design => design.WithContainers(c => c with { WriteBuffer = size(c.WriteBuffer) });

    /// <summary>Ordered nonces need whole checkpoints, and a network cannot change its nonces.</summary>
    private static IEnumerable<Func<Design, Design>> States(ExperimentDefinition scenario) =>
        scenario.Storage is { Engine: StateEngine.Memory } or { Nonces: NonceRule.Ordered } ? [] :
        [
            design => WithLargestCaches(design.WithState(StateMode.Memory, Design.CheckpointIntervalFor(scenario))),
            design => WithLargestCaches(design.WithState(StateMode.Memory, null)),
            design => WithLargestCaches(design.WithState(StateMode.Disk, null)),
        ];

    private static Design WithLargestCaches(Design design) =>
        design.WithCaches(container => LargestCache(design.Experiment, container));

    private static ByteCount LargestCache(ExperimentDefinition scenario, Container container)
    {
        double others = container.WithCache(scenario.Storage, ByteCount.Zero).FixedMemory.Bytes;
        double room = ((SearchConstants.FixedShare * container.Memory.Bytes) - others) / container.Processes;
        double useful = ContainerSizes.WholeCache(scenario, container).Bytes;
        return new ByteCount(Math.Max(1, (long)(Math.Min(room, useful) / Megabyte)) * Megabyte);
    }
}
