using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The costs that metrics can say something about, and what is believed of each without them.</summary>
/// <param name="Base">The table of the catalog that has all other costs.</param>
/// <param name="Cpu">CPU times in nanoseconds.</param>
/// <param name="Memory">Sizes in bytes.</param>
internal sealed record NetworkPriors(string Base, IReadOnlyList<LogNormalPrior> Cpu, IReadOnlyList<LogNormalPrior> Memory)
{
    // Guesses: how far a cost is from its expected value once the speed of the machine is allowed for.
    private const double OwnFactor = 4;
    private const double OtherFactor = 8;
    private const double OwnMemoryFactor = 2.5;

    /// <summary>Orders of magnitude for a server that takes each transaction as a request of its own. They were chosen with
    /// runs of etcd in view.</summary>
    private static readonly (CostKey Cost, double Expected)[] OtherCpu =
    [
        (CostKey.RequestPerTransaction, 35e3), (CostKey.ApplyPerTransaction, 8e3), (CostKey.MessageConstant, 10e3),
        (CostKey.MessagePerByte, 1), (NodeCost.SyncCpu, 80e3), (NodeCost.BatchConstant, 60e3), (NodeCost.ColdSync, 80e3),
        (NodeCost.WritePerByte, 3), (NodeCost.WakeUp, 20e3), (NodeCost.ColdWakeUp, 300e3), (NodeCost.IdlePerProcess, 5e6),
    ];

    private static readonly (CostKey Cost, double Expected)[] OtherMemory =
        [(NodeCost.MemoryPerProcess, 100e6), (NodeCost.MemoryPerLogEntry, 500), (NodeCost.MemoryLedgerGarbage, 20e6)];

    /// <summary>The priors for this project's node, which are the reference table, or for other software.</summary>
    /// <param name="isOwn">Whether the network runs this project's node.</param>
    /// <param name="scheme">Name of its signature scheme in cost tables.</param>
    public static NetworkPriors For(bool isOwn, string scheme)
    {
        var reference = CostTableFile.Reference.Costs.ToDictionary(cost => cost.Key, cost => cost.Value, StringComparer.Ordinal);
        (CostKey, double) InReference(CostKey cost) =>
            (cost, reference.GetValueOrDefault(cost == CostKey.VerifySignature ? $"{cost.Name}.{scheme}" : cost.Name));
        if (!isOwn)
            return new("free", Within(OtherFactor, [.. OtherCpu, InReference(CostKey.VerifySignature)]), Within(OtherFactor, OtherMemory));
        return new("unknown-disk",
            Within(OwnFactor, CostKey.All.Where(cost => cost.Unit == NodeCostUnit.Cpu).Select(InReference)),
            Within(OwnMemoryFactor, MemoryModel.Costs.Select(InReference)));
    }

    private static LogNormalPrior[] Within(double factor, IEnumerable<(CostKey Cost, double Expected)> costs) =>
        [.. costs.Where(cost => cost.Expected > 0).Select(cost => new LogNormalPrior(cost.Cost, cost.Expected, factor))];
}
