using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that thresholds name only kinds of transactions that the load has.</summary>
internal static class KindThresholdChecks
{
    /// <summary>Adds an error for each problem. It needs the experiment, because an application brings its own kinds.</summary>
    public static void Run(KeyValues root, ExperimentDefinition experiment, ReadContext context)
    {
        foreach ((ListItem<string> item, Threshold threshold) in root.Readable(ScenarioKeys.Thresholds).Zip(experiment.Thresholds))
        {
            foreach (string error in KindMetrics.UnknownKinds([threshold], experiment.Workload))
                context.Errors.Add(item.Node, item.Path, error);
        }
    }
}
