using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;
using Aurigraph.Units;
using static Aurigraph.Capacity.Planning.Settings;

namespace Aurigraph.Capacity.Planning;

/// <summary>Arranges the <see cref="Settings"/> for given hardware. Each axis is a list of options, of which the first changes nothing. A
/// design takes one option of each axis, in their order: caches are sized for the nodes and buffers that were chosen before.</summary>
internal static class SettingsOptions
{
    /// <summary>The first axes set the nodes in a container, one axis for each role. Their second option is a single node.</summary>
    public const int RoleAxes = 3;

    /// <summary>The axis for the place of the balances.</summary>
    public const int StateAxis = 4;

    private const long Megabyte = 1_000_000;
    private const int LargeBatch = 100_000;

    /// <summary>The axes for how much may be under way: on each connection, and wherever a formula finds a limit. A mempool grows only
    /// if it is that limit, because after a pause its backlog goes out in a burst that can leave other nodes behind for good.</summary>
    public static Change[][] Flow { get; } =
    [
        [AsStated, WiderWindows(2), WiderWindows(4)],
        [AsStated, WithLimitRaised, All(WithLimitRaised, WithLimitRaised), All(WithLimitRaised, WithLimitRaised, WithLimitRaised)],
    ];

    /// <summary>The axes for a scenario.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="limitsFinality">Whether the service level limits finality. If not, no option lets a transaction wait longer.</param>
    public static Change[][] Of(ExperimentDefinition scenario, bool limitsFinality)
    {
        IEnumerable<Change>[] axes =
        [
            Nodes(scenario, NodeRole.Validator), Nodes(scenario, NodeRole.Business), Nodes(scenario, NodeRole.Slim),
            [Buffers(_ => new ByteCount(4 * Megabyte)), Buffers(stated => stated * 2L)],
            States(scenario),
            Enum.GetValues<DisseminationMode>().Select(Dissemination),
            Waits(BatchDelaysMs, scenario.Batching.MaxDelay, limitsFinality).Select(BatchDelay),
            [Settings.Of(e => e.WithBatchesOf(Math.Max(e.Batching.MaxTransactions, LargeBatch)))],
            Waits([0, AppendDelayMsMax], scenario.Consensus.AppendDelay, limitsFinality).Select(AppendDelay),
            scenario.Workload.Mix is null ? [] : [Settings.Of(WithThreadForEachCore)],
        ];
        return [.. axes.Select(options => options.Prepend(AsStated).ToArray())];
    }

    private static Change WiderWindows(long factor) =>
        Settings.Of(e => e with { Network = e.Network with { Window = e.Network.Window * factor } });

    /// <summary>Doubles the flow limit that gives the lowest ceiling, if one does. Containers keep their memory.</summary>
    private static Design WithLimitRaised(Design design) =>
        FlowLimits.Raised(design, LowestCeiling.Of(design.Experiment).Resource, use: 2)
            .With(e => e with { Deployment = design.Experiment.Deployment });

    private static ExperimentDefinition WithThreadForEachCore(ExperimentDefinition design) => design with
    {
        ApplyParallelism = Math.Min(SearchConstants.ContractThreadsMax, design.Deployment.Containers.Max(c => c.WholeCores)),
    };

    private static IEnumerable<Duration> Waits(IEnumerable<int> milliseconds, Duration stated, bool mayBeLonger) =>
        milliseconds.Select(ms => Duration.FromMilliseconds(ms)).Where(wait => mayBeLonger || wait < stated);

    /// <summary>More nodes in a container help only where they admit transactions, because each has one event loop.</summary>
    private static IEnumerable<Change> Nodes(ExperimentDefinition scenario, NodeRole role)
    {
        int[] counts = role == NodeRole.Validator ? [1, 2, 3] : role == scenario.Workload.SubmitTo ? [1, 2, 3] : [1];
        return counts.Select<int, Change>(nodes => design => design.Shaped(role, stated => (stated.Count, nodes)));
    }

    private static Change Buffers(Func<ByteCount, ByteCount> size) =>
        design => design.WithContainers(c => c with { WriteBuffer = size(c.WriteBuffer) });

    private static IEnumerable<Change> States(ExperimentDefinition scenario)
    {
        Change[] places = MayMoveBalances(scenario) ? [InMemoryWithWholeCheckpoints(scenario), InMemory, OnDisk]
            : scenario.RecordLimits().HasRecords ? [AsStated] : [];
        return places.Select(place => All(place, Caches(LargestCache)));
    }

    private static ByteCount LargestCache(ExperimentDefinition scenario, Container container)
    {
        double others = container.WithCache(scenario.Storage, ByteCount.Zero).FixedMemory.Bytes;
        double room = ((SearchConstants.FixedShare * container.Memory.Bytes) - others) / container.Processes;
        double useful = ContainerSizes.WholeCache(scenario, container).Bytes;
        return new ByteCount(Math.Max(1, (long)(Math.Min(room, useful) / Megabyte)) * Megabyte);
    }
}
