using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The costs that metrics can say something about, and what is expected of each without them.</summary>
/// <param name="Base">The table of the catalog that has all other costs.</param>
/// <param name="Cpu">CPU times in nanoseconds.</param>
/// <param name="Memory">Sizes in bytes.</param>
internal sealed record CostGuesses(string Base, IReadOnlyList<GuessedCost> Cpu, IReadOnlyList<GuessedCost> Memory)
{
    /// <summary>Key of the signature check of the scenario's scheme.</summary>
    public const string Signatures = "verifySignature";

    // Guesses: how far a cost is from its guess once the speed of the machine is allowed for.
    private const double OwnFactor = 4;
    private const double OtherFactor = 8;
    private const double OwnMemoryFactor = 2.5;

    private static readonly string[] OwnOperations =
    [
        "messageConstant", "messagePerByte", "hashConstant", "hashPerByte", "batchPerTransaction", "applyPerTransaction", "storeReadCpu",
        "storeMissCpu", "storeMergePerByte",
    ];

    /// <summary>Orders of magnitude for a server that takes each transaction as a request of its own. They were chosen with
    /// runs of etcd in view.</summary>
    private static readonly (string Key, double Value)[] OtherCpu =
    [
        ("requestPerTransaction", 35e3), ("applyPerTransaction", 8e3), ("messageConstant", 10e3), ("messagePerByte", 1), ("syncCpu", 80e3),
        ("batchConstant", 60e3), ("coldSync", 80e3), ("writePerByte", 3), ("wakeUp", 20e3), ("coldWakeUp", 300e3), ("idlePerProcess", 5e6),
    ];

    private static readonly (string Key, double Value)[] OtherMemory =
        [("memoryPerProcess", 100e6), ("memoryPerLogEntry", 500), ("memoryLedgerGarbage", 20e6)];

    /// <summary>The guesses for this project's node, which are the reference table, or for other software.</summary>
    /// <param name="isOwn">Whether the network runs this project's node.</param>
    /// <param name="scheme">Name of its signature scheme in cost tables.</param>
    public static CostGuesses For(bool isOwn, string scheme)
    {
        var reference = CostTableFile.Reference.Costs.ToDictionary(cost => cost.Key, cost => cost.Value, StringComparer.Ordinal);
        (string, double) signatures = (Signatures, reference.GetValueOrDefault($"{Signatures}.{scheme}"));
        IEnumerable<(string, double)> Own(IEnumerable<string> keys) => keys.Select(key => (key, reference.GetValueOrDefault(key)));
        IEnumerable<string> OfNode(Func<NodeCostKey, bool> isKind) => NodeCostKey.All.Where(isKind).Select(key => key.Name);
        return isOwn
            ? new("unknown-disk", Within(OwnFactor, [.. Own(OwnOperations.Concat(OfNode(k => k.Unit == NodeCostUnit.Cpu))), signatures]),
                Within(OwnMemoryFactor, Own(OfNode(k => k.Cost >= NodeCost.MemoryPerProcess))))
            : new("free", Within(OtherFactor, [.. OtherCpu, signatures]), Within(OtherFactor, OtherMemory));
    }

    private static GuessedCost[] Within(double factor, IEnumerable<(string Key, double Value)> costs) =>
        [.. costs.Where(cost => cost.Value > 0).Select(cost => new GuessedCost(cost.Key, cost.Value, factor))];
}
