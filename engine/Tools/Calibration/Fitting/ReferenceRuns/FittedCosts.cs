using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>The costs that reference networks determine, and what is known of each without them.</summary>
internal static class FittedCosts
{
    /// <summary>Guesses of the order of magnitude, in nanoseconds. They start the fit, and decide only what it cannot separate.</summary>
    private static readonly (NodeCost Cost, double Guess)[] OfNodes =
    [
        (NodeCost.WakeUp, 30e3), (NodeCost.ColdWakeUp, 300e3), (NodeCost.Submission, 20e3), (NodeCost.BatchConstant, 30e3),
        (NodeCost.EntryConstant, 30e3), (NodeCost.HandOver, 30e3), (NodeCost.SyncCpu, 100e3), (NodeCost.WritePerByte, 2),
        (NodeCost.CheckpointConstant, 1e6), (NodeCost.CheckpointPerByte, 5), (NodeCost.StoreWritePerAccount, 5e3),
        (NodeCost.IdlePerProcess, 10e6), (NodeCost.IdlePerNode, 1e6), (NodeCost.WarmUpCpu, 1e9), (NodeCost.CompileCpu, 1e9),
        (NodeCost.EmulationPerMessage, 50e3), (NodeCost.ColdHandOver, 300e3), (NodeCost.ColdSync, 100e3),
        (NodeCost.UncompiledPerMessage, 50e3), (NodeCost.LookUpPerAccount, 1e3), (NodeCost.CheckpointCopyPerByte, 1),
        (NodeCost.FlushPerByte, 5),
    ];

    private static readonly (NodeCost Cost, double Guess)[] OfDriver =
    [
        (NodeCost.DriverIdle, 20e6), (NodeCost.DriverPerSubmission, 50e3), (NodeCost.DriverPerBatch, 100e3),
        (NodeCost.DriverPerTransaction, 1e3),
    ];

    /// <summary>In bytes.</summary>
    private static readonly (NodeCost Cost, double Guess)[] OfAllocation =
        [(NodeCost.AllocationPerMessage, 1e3), (NodeCost.AllocationPerByte, 1), (NodeCost.AllocationPerTransaction, 100)];

    /// <summary>Costs that are also timed in a loop, which no node can beat, with a guess of how many times more a node may pay.</summary>
    private static readonly Timed[] InLoops =
    [
        new("messageConstant", 10, t => t.MessageConstantNs, (t, v) => t with { MessageConstantNs = v }),
        new("messagePerByte", 20, t => t.MessagePerByteNs, (t, v) => t with { MessagePerByteNs = v }),
        new("verifySignature", 1, t => t.VerifySignatureNs, (t, v) => t with { VerifySignatureNs = v }),
        new("batchPerTransaction", 20, t => t.BatchPerTransactionNs, (t, v) => t with { BatchPerTransactionNs = v }),
        new("applyPerTransaction", 20, t => t.ApplyPerTransactionNs, (t, v) => t with { ApplyPerTransactionNs = v }),
        new("storeReadCpu", 3, t => t.StoreReadCpuNs, (t, v) => t with { StoreReadCpuNs = v }),
        new("storeMissCpu", 1, t => t.StoreMissCpuNs, (t, v) => t with { StoreMissCpuNs = v }),
    ];

    /// <summary>Costs of CPU time that are measured in another way, by key.</summary>
    public static IEnumerable<(string Key, double Value)> Known(CostTable costs) =>
    [
        ("hashConstant", costs.HashConstantNs), ("hashPerByte", costs.HashPerByteNs), ("storeMergePerByte", costs.StoreMergePerByteNs),
        (NodeCostKey.NameOf(NodeCost.Collection), costs.Node.Of(NodeCost.Collection)),
    ];

    /// <summary>The unknown costs of the load driver.</summary>
    public static IEnumerable<UnknownCost> Driver => OfDriver.Select(Unknown);

    /// <summary>The unknown sizes of allocations.</summary>
    public static IEnumerable<UnknownCost> Allocation => OfAllocation.Select(Unknown);

    /// <summary>The unknown CPU times of nodes.</summary>
    /// <param name="timed">The costs as they were timed in loops, with that of Ed25519 signatures.</param>
    public static IEnumerable<UnknownCost> Nodes(CostTable timed) => OfNodes.Select(Unknown).Concat(
        InLoops.Where(c => c.Of(timed) > 0).Select(c => new UnknownCost(c.Key, c.Of(timed), c.Of(timed) * c.Times, Least: c.Of(timed))));

    /// <summary>Returns a table with some costs replaced.</summary>
    public static CostTable With(CostTable table, IEnumerable<(string Key, double Value)> costs) => costs.Aggregate(table, (t, cost) =>
        InLoops.FirstOrDefault(c => c.Key == cost.Key) is { } timed
            ? timed.With(t, cost.Value)
            : t with { Node = t.Node.With(NodeCostKey.All.First(k => k.Name == cost.Key).Cost, cost.Value) });

    private static UnknownCost Unknown((NodeCost Cost, double Guess) cost) => new(NodeCostKey.NameOf(cost.Cost), cost.Guess, cost.Guess);

    private sealed record Timed(string Key, double Times, Func<CostTable, double> Of, Func<CostTable, double, CostTable> With);
}
