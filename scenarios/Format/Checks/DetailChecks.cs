using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that a scenario fits its level of detail.</summary>
internal static class DetailChecks
{
    /// <summary>Payer, payee, amount and nonce, in bytes.</summary>
    private const long TransferBytes = 32;

    private const string NeedsFull = "this needs `simulation.detail: full`; set that, or remove the key";

    /// <summary>Adds an error for each problem.</summary>
    /// <param name="root">The values of a scenario without other errors.</param>
    /// <param name="experiment">The experiment that was built from them.</param>
    /// <param name="context">Receives the errors.</param>
    public static void Run(KeyValues root, ExperimentDefinition experiment, ReadContext context)
    {
        KeyValues? group = root.GetOr(ScenarioKeys.Simulation, null);
        if (experiment.Simulation.ChangedCalls > 0 && WhyNoCallChanges(experiment) is { } lack)
            context.Errors.Add(group!.At(SimulationKeys.ChangedCalls), group.PathOf(SimulationKeys.ChangedCalls), lack);
        if (experiment.Simulation.Closing && !experiment.MustRecover)
            context.Errors.Add(group!.At(SimulationKeys.Closing), group.PathOf(SimulationKeys.Closing),
                "this needs `safety.liveness: on`; set that, or remove the key");
        if (experiment.Simulation.Constants.Lowered.CountBy(c => c.Constant).FirstOrDefault(c => c.Value > 1) is { Value: > 1 } twice)
            context.Errors.Add(group!.At(SimulationKeys.Constants), group.PathOf(SimulationKeys.Constants),
                $"`{LoweredConstant.NameOf(twice.Key)}` has several values; keep one");
        if (experiment.Simulation.Detail == SimulationDetail.Full)
        {
            if (WhyNotFull(experiment) is { } why)
                context.Errors.Add(group!.At(SimulationKeys.Detail), group.PathOf(SimulationKeys.Detail), why);
            if (experiment.Simulation is { Founding: true, StoredProtocol: not null })
                context.Errors.Add(group!.At(SimulationKeys.StoredProtocol), group.PathOf(SimulationKeys.StoredProtocol),
                    "a network that is being founded has stored nothing yet; remove this key, or `founding`");
            return;
        }
        Key[] ofFull =
        [
            SimulationKeys.SegmentSize, SimulationKeys.Irregular, SimulationKeys.DamagedBodies, SimulationKeys.Constants,
            SimulationKeys.Founding, SimulationKeys.StoredProtocol,
        ];
        foreach (Key key in ofFull.Where(key => group?.Has(key) == true))
            context.Errors.Add(group!.At(key), group.PathOf(key), NeedsFull);
        foreach ((ListItem<KeyValues> entry, Fault fault) in root.Get(ScenarioKeys.Faults).Zip(experiment.Faults))
        {
            if (fault is ClockFault { DateError.Nanoseconds: not 0 })
                context.Errors.Add(entry.Node, entry.Path, "only the real stores read the time of day, so `ahead` and `behind` need " +
                    "`simulation.detail: full`; set that, or use `jump`");
            if (fault is CrashFault { Repair: not null })
                context.Errors.Add(entry.Node, entry.Path, "only the real stores have files, so `repair` needs " +
                    "`simulation.detail: full`; set that, or use `disk`");
        }
    }

    private static string? WhyNoCallChanges(ExperimentDefinition experiment) =>
        experiment.OwnApplication() is null ? "only the calls of your own application can be changed; set `application`, or remove the key"
        : experiment.Simulation.Detail != SimulationDetail.Full ? NeedsFull : null;

    private static string? WhyNotFull(ExperimentDefinition experiment)
    {
        if (experiment.Workload.TransactionSize.Bytes < TransferBytes)
            return $"a real transaction has at least {TransferBytes} bytes; raise `workload.transactionSize`, or use `sizes`";
        double bytes = SimulationSettings.FullBytesOf(experiment);
        return bytes <= SimulationSettings.FullBytesMax ? null
            : $"`full` keeps the files of all nodes in memory. This scenario would need about {NumberFormat.Short(bytes / 1e9)} GB, " +
                $"and the limit is {new ByteCount(SimulationSettings.FullBytesMax)}; lower `workload.accounts.count`, the load or " +
                "`duration`, or use `sizes`";
    }
}
