using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>A ledger is slowest at the end of its horizon, so every design is judged with the records that it has then.</summary>
internal static class AgedScenario
{
    /// <summary>The scenario with its mean load and those records, and the rules for it. The result can be aged again for another target.
    /// </summary>
    /// <exception cref="CapacityException">The aged scenario is not valid.</exception>
    public static (LoadedScenario Scenario, PlanRules Rules) Of(LoadedScenario scenario, PlanTarget target, PlanRules rules)
    {
        if (scenario.Experiment.Workload.MeanShare is null && MeanLoad.Setting(scenario.Experiment) is [var mean])
            scenario = Changed(scenario, mean);
        (ExperimentDefinition stated, Workload load) = (scenario.Experiment, scenario.Experiment.Workload);
        if (RecordLoad.CreatedBy(stated) == 0)
            return (scenario, rules);
        (Duration horizon, long start) = (rules.HorizonOfBill(stated), rules.AddedRecordsAtStart ?? load.Accounts.AddedRecords);
        ExperimentDefinition young = stated with { Workload = load with { Accounts = load.Accounts with { AddedRecords = start } } };
        long added = new Ageing(young, target.Tps).At(horizon.Seconds).Workload.Accounts.AddedRecords;
        return (Changed(scenario, FormattableString.Invariant($"workload.records.added={added}")),
            rules with { Horizon = horizon, AddedRecordsAtStart = start });
    }

    private static LoadedScenario Changed(LoadedScenario scenario, string setting) => DesignFile.Changed(scenario, [setting])
        ?? throw new CapacityException(scenario.Experiment.Name, "its records cannot be projected to the horizon; shorten --horizon");
}
