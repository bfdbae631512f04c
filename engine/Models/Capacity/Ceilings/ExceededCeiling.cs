using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The lowest ceiling below a load. A short run can carry such a load, because buffers take what the resource does not.</summary>
/// <param name="Ceiling">The ceiling.</param>
/// <param name="SecondsToStall">If it is the merging of the state store, about how long the write buffers hide that in a simulation, from
/// the start of the load; otherwise null.</param>
public sealed record ExceededCeiling(Ceiling Ceiling, double? SecondsToStall)
{
    /// <summary>Whether the ceiling falls below the load only after <see cref="RecordLoad.JudgedAge"/>.</summary>
    public bool IsOfGrownLedger { get; init; }

    /// <summary>Like <see cref="At"/>, but also looks at the ledger after <see cref="RecordLoad.JudgedAge"/>, as a probe does.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="tps">Transactions per second of the whole network; above 0.</param>
    public static ExceededCeiling? NowOrSoon(ExperimentDefinition experiment, double tps) => At(experiment, tps)
        ?? (RecordLoad.CreatedBy(experiment) > 0 && At(RecordLoad.AtJudgedAge(experiment, tps), tps) is { } later
            ? new ExceededCeiling(later.Ceiling, SecondsToStall: null) { IsOfGrownLedger = true } : null);

    /// <summary>Returns the ceiling; null if the load is below all of them, or above by less than a run can tell.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="tps">Transactions per second of the whole network; above 0.</param>
    public static ExceededCeiling? At(ExperimentDefinition experiment, double tps)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        string[] overloaded = [.. CeilingLadder.Overloads(experiment, tps, 1 / LoadShares.Carried).Select(over => over.Rung.Resource)];
        Ceiling? lowest = overloaded.Length == 0 ? null
            : CeilingLadder.Of(experiment).FirstOrDefault(c => overloaded.Contains(c.Resource) && c.Tps < LoadShares.Carried * tps);
        return lowest is null ? null
            : new ExceededCeiling(lowest, lowest.Resource == Resources.StoreMerging ? SecondsToFill(experiment, tps - lowest.Tps) : null);
    }

    /// <summary>A store begins to slow down at one amount of unmerged state, and stops at another. This takes their mean.</summary>
    private static double SecondsToFill(ExperimentDefinition experiment, double excessTps) => experiment.Deployment.Containers
        .Select(container => StoreModel.Of(experiment, container)).Where(store => store.HasStore)
        .Select(store => (store.SlowdownBytes + store.StopBytes).Bytes / 2.0
            / (excessTps * StoreDemand.Of(store, store.CheckpointTransactionsMax).LoggedBytes))
        .DefaultIfEmpty().Min();
}
