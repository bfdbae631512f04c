using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>The costs that reference runs determine, and what is believed of each without them. The values are guesses of the order of
/// magnitude. They start the fit, and decide only what it cannot separate.</summary>
internal static class ReferencePriors
{
    private static readonly NormalPrior[] OfNodes = Rough(
        (NodeCost.WakeUp, 30e3), (NodeCost.ColdWakeUp, 300e3), (NodeCost.Submission, 20e3), (NodeCost.BatchConstant, 30e3),
        (NodeCost.EntryConstant, 30e3), (NodeCost.HandOver, 30e3), (NodeCost.SyncCpu, 100e3), (NodeCost.WritePerByte, 2),
        (NodeCost.CheckpointConstant, 1e6), (NodeCost.CheckpointPerByte, 5), (NodeCost.StoreWritePerAccount, 5e3),
        (NodeCost.IdlePerProcess, 10e6), (NodeCost.IdlePerNode, 1e6), (NodeCost.WarmUpCpu, 1e9), (NodeCost.CompileCpu, 1e9),
        (NodeCost.EmulationPerMessage, 50e3), (NodeCost.ColdHandOver, 300e3), (NodeCost.ColdSync, 100e3),
        (NodeCost.UncompiledPerMessage, 50e3), (NodeCost.LookUpPerAccount, 1e3), (NodeCost.CheckpointCopyPerByte, 1),
        (NodeCost.FlushPerByte, 5), (NodeCost.HttpPerTransaction, 70e3), (NodeCost.HttpPerByte, 5), (NodeCost.GrpcPerTransaction, 70e3),
        (NodeCost.GrpcPerBatch, 40e3), (NodeCost.GrpcPerByte, 1.5), (NodeCost.RequestWakeUp, 60e3), (NodeCost.ColdRequest, 400e3),
        (NodeCost.StatusPerTransaction, 1e3), (NodeCost.UncompiledPerRequest, 300e3), (NodeCost.QueryPerAccount, 200),
        (NodeCost.QueryPerFrame, 30e3), (NodeCost.QueryPerRequest, 5e3), (NodeCost.HttpPerQuery, 50e3), (NodeCost.GrpcPerQuery, 70e3),
        (NodeCost.GrpcPerAccount, 200));

    /// <summary>Costs that are also timed in a loop, which no node can beat, with a guess of how many times more a node may pay.</summary>
    private static readonly (CostKey Cost, double Times)[] InLoops =
    [
        (CostKey.MessageConstant, 10), (CostKey.VerifySignature, 1), (CostKey.BatchPerTransaction, 20),
        (CostKey.ApplyPerTransaction, 20), (CostKey.StoreReadCpu, 3),
    ];

    /// <summary>Timed costs that a busy node can beat. A loop that waits for the disk pays for waking an idle core each time, and
    /// nodes send larger messages than the loop.</summary>
    private static readonly (CostKey Cost, double Times)[] Beatable =
        [(CostKey.StoreMissCpu, 0.5), (CostKey.StoreMergePerByte, 0.5), (CostKey.MessagePerByte, 20)];

    /// <summary>CPU times of the load driver, in nanoseconds.</summary>
    public static IReadOnlyList<NormalPrior> Driver { get; } = Rough(
        (NodeCost.DriverIdle, 20e6), (NodeCost.DriverPerSubmission, 50e3), (NodeCost.DriverPerBatch, 100e3),
        (NodeCost.DriverPerTransaction, 1e3), (NodeCost.DriverPerHttp, 70e3), (NodeCost.DriverPerGrpc, 70e3),
        (NodeCost.DriverPerGrpcBatch, 60e3), (NodeCost.DriverWakeUp, 600e3), (NodeCost.DriverPerQuery, 200));

    /// <summary>CPU times of a host outside its containers, in nanoseconds.</summary>
    public static IReadOnlyList<NormalPrior> Host { get; } = Rough((NodeCost.HostPerRead, 10e3), (NodeCost.HostPerWrittenByte, 0.5));

    /// <summary>Sizes of allocations, in bytes.</summary>
    public static IReadOnlyList<NormalPrior> Allocation { get; } = Rough(
        (NodeCost.AllocationPerMessage, 1e3), (NodeCost.AllocationPerByte, 1), (NodeCost.AllocationPerTransaction, 100),
        (NodeCost.AllocationPerHttp, 8e3), (NodeCost.AllocationPerGrpc, 8e3));

    /// <summary>Sizes of what a process holds, in bytes.</summary>
    public static IReadOnlyList<NormalPrior> Memory { get; } = Rough(
        (NodeCost.MemoryPerProcess, 50e6), (NodeCost.MemoryPerNode, 2e6), (NodeCost.MemoryPerConnection, 50e3),
        (NodeCost.MemoryPerLogEntry, 450), (NodeCost.MemoryPerQueuedTransaction, 500), (NodeCost.MemoryBodyGarbage, 10e6),
        (NodeCost.MemoryLedgerGarbage, 10e6), (NodeCost.MemoryPerStatus, 400), (NodeCost.MemoryPerBodyRate, 1e6));

    /// <summary>CPU times of nodes, in nanoseconds.</summary>
    /// <param name="timed">The costs as they were timed in loops, with that of Ed25519 signatures.</param>
    public static IReadOnlyList<NormalPrior> Nodes(CostTable timed) =>
    [
        .. OfNodes,
        .. from loop in InLoops
           let time = loop.Cost.In(timed)
           where time > 0
           select new NormalPrior(loop.Cost, Expected: time, Spread: time * loop.Times, Least: time),
        .. from loop in Beatable
           let time = loop.Cost.In(timed)
           where time > 0
           select new NormalPrior(loop.Cost, Expected: time, Spread: time * loop.Times),
    ];

    private static NormalPrior[] Rough(params (NodeCost Cost, double Expected)[] guesses) =>
        [.. guesses.Select(guess => new NormalPrior(guess.Cost, guess.Expected, Spread: guess.Expected))];
}
