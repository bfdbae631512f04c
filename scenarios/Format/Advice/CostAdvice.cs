using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of cost tables that do not describe the node of this release.</summary>
internal static class CostAdvice
{
    private static readonly string Remedy = $"Measure the machine again with `{ProgramName.Text} calibrate`.";

    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, KeyValues root, WarningList warnings)
    {
        KeyValues table = root.Get(ScenarioKeys.Costs);
        string name = experiment.Costs.Name;
        bool isOurs = experiment.Costs.Software is null;
        // Only `calibrate` writes kernels, so tables of other systems get no warning.
        warnings.When(isOurs && table.IsWritten(CostKeys.Kernel) && !CostKeys.OfNode.Any(table.IsWritten), "costs.incomplete",
            $"The cost table {name} lacks the costs of a running node: wake-ups, syncs, checkpoints, idle work, garbage collection and "
            + $"memory. {(experiment.Costs.Node.IsStated ? "They come from its base, which is another machine" : "Without them, "
            + "finality and CPU time are far too low")}. {Remedy}");
        string? version = experiment.Costs.Release;
        bool isOfAnotherNode = version is not null && !ReferenceTables.ReleasesWithSameCosts.Contains(version, StringComparer.Ordinal);
        // Users cannot measure the default table again, so it causes no warning. Reports still name its release.
        bool isDefault = (version, experiment.Costs.Machine) == ReferenceTables.OriginOfDefault;
        warnings.When(isOfAnotherNode && !isDefault, "costs.other-release",
            $"The cost table {name} was measured with the node of release {version}, and this is {ProgramRelease.Version}. {Remedy}");
        // `calibrate --quick` always prints an uncertainty with its factors.
        bool hasQuickFactors = experiment.Machine is { Uncertainty: > 0, CoreSpeed: not 1 };
        bool isOfProcessor = ReferenceTables.OfProcessors.Any(processor => name.StartsWith(processor, StringComparison.Ordinal));
        warnings.When(hasQuickFactors && isOfProcessor, "costs.factors-of-reference",
            $"The factors in `machine` scale the cost table {name}. If `calibrate --quick` printed them, they are meant for the "
            + "table `reference`: set `costs: reference`, or `costs: unknown-disk`.");
        Clients(experiment, table, warnings);
        warnings.When(!experiment.Costs.Node.IsStated && (experiment.StartsCold || experiment.Workload.ClientHost is not null),
            "costs.without-node", $"`runtime.start` and `workload.client.host` have no effect with the cost table {name}. "
            + (isOurs ? Remedy : $"Remove them, or fit the table again with `{ProgramName.Text} calibrate --prometheus`."));
    }

    /// <summary>A short calibration writes the costs that it did not measure with their source in the reference table.</summary>
    private static bool IsBorrowed(object? cost) => cost is IStated { Source: { } source }
        && (source == ClientCostBuilder.Borrowed || source.StartsWith("reference: measured", StringComparison.Ordinal));

    private static void Clients(ExperimentDefinition experiment, KeyValues table, WarningList warnings)
    {
        (string name, Workload workload) = (experiment.Costs.Name, experiment.Workload);
        string ofProtocol = Borrowed(ClientCosts.Of(workload.Protocol, workload.UsesTls));
        warnings.When(ofProtocol.Length > 0, "costs.protocol-guessed",
            $"The cost table {name} lacks costs of `{workload.Protocol.Name()}`, so these are guesses from the reference table: "
            + $"{ofProtocol}. {Remedy}");
        string ofQueries = Borrowed(workload.QueriesPerTransaction > 0 ? ClientCosts.OfQueries(workload.Protocol) : []);
        warnings.When(ofQueries.Length > 0, "costs.queries-guessed",
            $"The cost table {name} lacks costs of queries, so these are guesses from the reference table: {ofQueries}. {Remedy}");

        string Borrowed(IReadOnlyList<NodeCost> costs) => string.Join(", ",
            costs.Select(ClientCostBuilder.KeyOf).Where(key => table.Has(key) && IsBorrowed(table.Value(key))).Select(key => key.Name));
    }
}
