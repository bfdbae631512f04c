using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks combinations of values. A check is skipped if its inputs have errors.</summary>
internal static class ScenarioChecks
{
    /// <summary>Runs all checks and adds an error for each problem.</summary>
    /// <returns>The thresholds without errors.</returns>
    public static IReadOnlyList<Threshold> Run(KeyValues root, Deployment? deployment, ReadContext context)
    {
        ApplicationChecks.Run(root, context);
        ConsensusChecks.Run(root, context);
        ProtocolChecks.Run(root, context);
        CapacityChecks.Run(root, context);
        StageChecks.Run(root, context);
        ArrivalChecks.Run(root, context);
        OperationChecks.Run(root, context);
        QueryChecks.Run(root, context);
        if (deployment is not null)
        {
            DeploymentChecks.Run(root, deployment, context);
            LinkChecks.Run(root, deployment, context);
            LiveChecks.Run(root, deployment, context);
        }
        FaultChecks.Run(root, deployment, context);
        MemberChecks.Run(root, deployment, context);
        return Thresholds(root, context);
    }

    private static List<Threshold> Thresholds(KeyValues root, ReadContext context)
    {
        List<Threshold> thresholds = [];
        foreach (ListItem<string> item in root.Readable(ScenarioKeys.Thresholds))
        {
            if (ThresholdReader.Read(item.Value, out Threshold? threshold) is { } error)
                context.Errors.Add(item.Node, item.Path, error);
            else
                thresholds.Add(threshold!);
        }
        return thresholds;
    }
}
