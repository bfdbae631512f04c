using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity;

/// <summary>The bytes that one node of each role writes in a day, by formulas; 0 for a role that the scenario lacks.</summary>
/// <param name="Validator">Log and balances of a validator.</param>
/// <param name="Business">Balances of a business node.</param>
/// <param name="Archive">The archive of a slim node.</param>
internal sealed record DailyWrites(double Validator, double Business, double Archive)
{
    private const double SecondsPerDay = 86_400;

    /// <summary>The writes at the planned load if that is sustained, and otherwise at the knee; null without a knee.</summary>
    public static DailyWrites? Of(ScenarioView scenario)
    {
        if (scenario.Capacity.Knee is not { } knee)
            return null;
        double tps = scenario.Need > 0 ? Math.Min(scenario.Need, knee.Mid) : knee.Mid;
        ExperimentDefinition experiment = scenario.Capacity.Experiment;
        double Most(Func<Container, bool> counts) => SecondsPerDay * experiment.Deployment.Containers.Where(counts)
            .Select(container => PerSecond(StoreModel.Of(experiment, container), tps)).DefaultIfEmpty().Max();
        return new DailyWrites(
            Most(c => c.Role == NodeRole.Validator), Most(c => c.Role == NodeRole.Business), Most(DiskFootprint.Archives));
    }

    private static double PerSecond(StoreModel store, double tps)
    {
        double perCheckpoint = Math.Min(store.CheckpointTransactionsMax, tps * StoreModel.CheckpointInterval.Seconds);
        double state = store.DiskBytesWrittenPerTransaction * store.SharedWrites(perCheckpoint);
        double whole = store.Whole is { } checkpoint
            && store.WritesWhole(Math.Min(store.CheckpointTransactionsMax, tps * checkpoint.Interval.Seconds))
            ? checkpoint.Bytes / Math.Min(checkpoint.Interval.Seconds, store.CheckpointTransactionsMax / tps) : 0;
        return (tps * (store.LogBytesPerTransaction + state)) + whole;
    }
}
