using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Driving;

/// <summary>A request to send the load of a scenario to running nodes.</summary>
/// <param name="Scenario">Scenario of the load. The nodes must run the same one.</param>
/// <param name="Targets">Address where each node listens for drivers. Only these nodes receive load.</param>
/// <param name="For">Length of the load after the warm-up; null: as in the scenario.</param>
/// <param name="Driver">Number of the driver. It makes its transactions differ from those of other drivers.</param>
public sealed record DriveRequest(LoadedScenario Scenario, IReadOnlyDictionary<NodeId, NodeAddress> Targets, Duration? For, uint Driver)
{
    /// <summary>Upper limit of driver numbers, itself excluded. 0 is the driver of a live run.</summary>
    public const int Drivers = 16_384;

    /// <summary>The scenario with the requested length: its last stage is extended or cut off.</summary>
    public ExperimentDefinition Experiment
    {
        get
        {
            ExperimentDefinition experiment = Scenario.Experiment;
            if (For is not { } window)
                return experiment;
            Duration end = experiment.Warmup + window;
            List<LoadStage> stages = [.. experiment.Workload.Stages];
            if (stages[^1].End < end)
                stages.Add(new LoadStage(stages[^1].End, end, stages[^1].To, stages[^1].To));
            return experiment with { Duration = window, Workload = experiment.Workload with { Stages = stages } };
        }
    }
}
