using Aurigraph.Calibration.Machines;
using Aurigraph.Experiment;
using Aurigraph.Testbed;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>What a live run of a reference network used.</summary>
/// <param name="Experiment">The network.</param>
/// <param name="CommittedTps">Transactions per second that became final in the measurement window.</param>
/// <param name="FinalityMs">Their median finality in milliseconds; 0 if most were still open at the end.</param>
/// <param name="Nodes">What each node used.</param>
/// <param name="DriverCores">Cores that the load driver used in the window.</param>
public sealed record ReferenceRun(
    ExperimentDefinition Experiment, double CommittedTps, double FinalityMs, IReadOnlyDictionary<NodeId, NodeUse> Nodes, double DriverCores)
{
    /// <summary>The peak memory of each container for which it was measured, in bytes.</summary>
    public IReadOnlyList<Observation> Memory { get; init; } = [];

    /// <inheritdoc cref="LiveOutcome.OutsideCores"/>
    public double OutsideCores { get; init; }

    /// <summary>The speed of the machine in this run, relative to the speed for which the costs are fitted.</summary>
    public SpeedChange Speed { get; init; } = SpeedChange.None;

    /// <summary>Takes the figures of a live run in which something became final.</summary>
    public static ReferenceRun Of(ExperimentDefinition experiment, LiveOutcome seen) => new(
        experiment,
        seen.Result.Throughput.CommittedTps,
        seen.Result.Finality.P50.GetValueOrDefault(),
        experiment.Deployment.AllNodes.ToDictionary(n => n, n => new NodeUse(
            seen.Usage.ToStart(n),
            seen.Usage.Of(n, Duration.Zero, experiment.Warmup),
            seen.Usage.Of(n, experiment.Warmup, experiment.LoadTime))),
        seen.Usage.Driver(experiment.Warmup, experiment.LoadTime))
    {
        Memory = [.. MemoryPeaks.Of(experiment, seen.Result)],
        OutsideCores = seen.OutsideCores,
    };
}

/// <summary>What a live node used.</summary>
/// <param name="ToStart">CPU time before the load began.</param>
/// <param name="InWarmup">What it used from then until the measurement window.</param>
/// <param name="InWindow">What it used in the window.</param>
public sealed record NodeUse(Duration ToStart, UsageSample InWarmup, UsageSample InWindow);
