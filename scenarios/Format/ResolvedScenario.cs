using Aurigraph.Experiment;
using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Chaos;
using Aurigraph.Scenarios.Checks;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios;

/// <summary>A valid scenario: the values of all keys, and the experiment built from them.</summary>
/// <param name="Root">The values. They are those of full speed, with the slowdown beside them.</param>
/// <param name="FullSpeed">The experiment without its slowdown.</param>
internal sealed record ResolvedScenario(KeyValues Root, ExperimentDefinition FullSpeed)
{
    /// <summary>The experiment to run. This is the only place that applies <c>live.slowdown</c>.</summary>
    public ExperimentDefinition Experiment =>
        ScaleModel.Of(FullSpeed, Root.GetOr(ScenarioKeys.Live, null)?.GetOr(LiveKeys.Slowdown, 1) ?? 1);

    /// <summary>The values before <c>chaos</c> was replaced by faults; null without that key.</summary>
    public KeyValues? WithChaos { get; private init; }

    /// <summary>Resolves a tree with its overrides applied. Adds errors and returns null if it is invalid.</summary>
    public static ResolvedScenario? Of(SourceNode tree, ReadContext context)
    {
        if (tree is MappingNode map && map.Find(ScenarioKeys.Chaos.Name) is not null)
        {
            // Drawing faults needs the rest of the scenario, whose inputs and warnings must not be counted twice.
            ReadContext first = context with { Inputs = new InputList(), Warnings = new WarningList() };
            return Resolve(tree, first) is { } scenario && ChaosPlan.Apply(map, scenario, context) is { } drawn
                && Resolve(drawn, context) is { } resolved ? resolved with { WithChaos = scenario.Root } : null;
        }
        return Resolve(tree, context);
    }

    private static ResolvedScenario? Resolve(SourceNode tree, ReadContext context)
    {
        if (tree is not MappingNode map)
        {
            context.Errors.Add(tree, "", $"{tree.Kind} was found where {ScenarioKeys.Root.Expected} was expected");
            return null;
        }
        KeyValues root = ScenarioKeys.Root.ReadPartly(map, "", context);
        if (root.TryGet(ScenarioKeys.Costs, out KeyValues? costs))
            CostTableBuilder.Complete(costs, root, context);
        if (root.TryGet(ScenarioKeys.Network, out KeyValues? network))
            NetworkBuilder.Complete(network, root.Node.File, context);
        RuntimeMemory.Complete(root);
        PauseChecks.Complete(root, context);
        if (root.TryGet(ScenarioKeys.Workload, out KeyValues? workload))
            WorkloadBuilder.Complete(workload, root, context);
        if (root.TryGet(ScenarioKeys.Storage, out KeyValues? storage))
            StorageBuilder.Complete(storage, context);
        Deployment? deployment = DeploymentChecks.Fits(root, context) ? DeploymentBuilder.Build(root) : null;
        if (storage is not null)
            StorageBuilder.Check(storage, root.GetOr(ScenarioKeys.Workload, null), context);
        if (workload is not null && storage is not null)
            WorkloadBuilder.CheckResending(workload, storage, context);
        IReadOnlyList<Threshold> thresholds = ScenarioChecks.Run(root, deployment, context);
        if (context.Errors.Count > 0 || deployment is null)
            return null;
        ExperimentDefinition experiment = ApplicationBuilder.AddTo(ExperimentBuilder.Build(root, deployment, thresholds), root, context);
        // The experiment then lacks its application, so the other checks would report errors that the scenario does not have.
        if (context.Errors.Count > 0)
            return null;
        ConsensusChecks.OfChosenTimers(root, experiment.Consensus, context);
        ExecutionChecks.Run(root, experiment.OwnApplication(), context);
        ApplicationChecks.Limits(root, experiment, context);
        MixChecks.Run(root, experiment, context);
        DetailChecks.Run(root, experiment, context);
        KindThresholdChecks.Run(root, experiment, context);
        return context.Errors.Count > 0 ? null : new ResolvedScenario(root, experiment);
    }
}
