using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>The costs that reference runs determine, and what is believed of each without them. The values are guesses of the order of
/// magnitude. They start the fit, and decide only what it cannot separate.</summary>
internal static class ReferencePriors
{
    /// <summary>Costs that are also timed in a loop, which no node can beat, with a guess of how many times more a node may pay.</summary>
    private static readonly (CostKey Cost, double Times)[] InLoops =
    [
        (CostKey.MessageConstant, 10), (CostKey.VerifySignature, 1), (CostKey.BatchPerTransaction, 20),
        (CostKey.ApplyPerTransaction, 20), (CostKey.StoreReadCpu, 3), (CostKey.HashPerByte, 0.5),
    ];

    /// <summary>Timed costs that a busy node can beat. A loop that waits for the disk pays for waking an idle core each time, and
    /// nodes send larger messages than the loop.</summary>
    private static readonly (CostKey Cost, double Times)[] Beatable =
        [(CostKey.StoreMissCpu, 0.5), (CostKey.StoreMergePerByte, 0.5), (CostKey.MessagePerByte, 20)];

    /// <summary>CPU times of nodes that the networks pay in nearly the same proportions, so that noise would decide how their sum is
    /// divided. Each ratio is a round figure within the range of five fits without ties, all on one kind of processor.</summary>
    public static IReadOnlyList<CostTie> Ties { get; } =
    [
        new(NodeCost.WakeUp, 0.5, CostKey.MessageConstant),
        new(NodeCost.BatchConstant, 1.1, CostKey.MessageConstant),
        new(NodeCost.EntryConstant, 0.85, CostKey.MessageConstant),
        new(CostKey.BatchPerTransaction, 0.5, CostKey.ApplyPerTransaction),
        new(CostKey.MessagePerByte, 1, NodeCost.WritePerByte), // From a profile of a leader instead: both are mostly one copy.
        new(NodeCost.FlushPerByte, 0.4, CostKey.StoreMergePerByte),
        new(NodeCost.ColdHandOver, 1.6, NodeCost.ColdWakeUp),
        new(NodeCost.UncompiledPerRequest, 4, NodeCost.UncompiledPerMessage),
        new(NodeCost.ColdRequest, 0.9, NodeCost.ColdWakeUp),
    ];

    /// <summary>CPU times of the load driver, in nanoseconds.</summary>
    public static IReadOnlyList<NormalPrior> Driver { get; } = PaidBy(CostPayer.LoadDriver);

    /// <summary>CPU times of a host outside its containers, in nanoseconds.</summary>
    public static IReadOnlyList<NormalPrior> Host { get; } = PaidBy(CostPayer.HostSystem);

    /// <summary>Sizes of allocations, in bytes.</summary>
    public static IReadOnlyList<NormalPrior> Allocation { get; } = PaidBy(CostPayer.Allocator);

    /// <summary>Sizes of what a process holds, in bytes.</summary>
    public static IReadOnlyList<NormalPrior> Memory { get; } = PaidBy(CostPayer.ResidentSet);

    /// <summary>CPU times of nodes, in nanoseconds.</summary>
    /// <param name="timed">The costs as they were timed in loops, with that of Ed25519 signatures.</param>
    public static IReadOnlyList<NormalPrior> Nodes(CostTable timed) =>
    [
        .. PaidBy(CostPayer.Loop, CostPayer.Writer, CostPayer.OtherThread),
        .. from loop in InLoops
           let time = loop.Cost.In(timed)
           where time > 0
           select new NormalPrior(loop.Cost, Expected: time, Spread: time * loop.Times, Least: time),
        .. from loop in Beatable
           let time = loop.Cost.In(timed)
           where time > 0
           select new NormalPrior(loop.Cost, Expected: time, Spread: time * loop.Times),
    ];

    private static NormalPrior[] PaidBy(params CostPayer[] payers) =>
    [
        .. from key in NodeCostKey.All where key.Prior is not null && payers.Contains(key.Payer)
           let guess = key.Prior.GetValueOrDefault() select new NormalPrior(key.Cost, guess, Spread: guess),
    ];
}
