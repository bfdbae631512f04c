using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Length of the runs in a rehearsal.</summary>
/// <param name="Warmup">Warm-up; null to derive it from the election timeout.</param>
/// <param name="Window">Measurement window of runs without faults; null for the shortest possible one.</param>
/// <param name="Change">Additional time in the window if a voter joins or leaves.</param>
public sealed record RehearsalPace(Duration? Warmup, Duration? Window, Duration Change)
{
    private static readonly Duration SettlingMin = Duration.FromSeconds(1);

    /// <summary>For simulations, which start with an election.</summary>
    public static RehearsalPace Virtual { get; } = new(null, null, Duration.FromSeconds(1));

    /// <summary>For live runs, in which the load waits for a leader.</summary>
    public static RehearsalPace Real { get; } = new(Duration.FromSeconds(2), Duration.FromSeconds(5), Duration.FromSeconds(5));

    /// <summary>Warm-up time to elect a leader, including a few split votes.</summary>
    public Duration Settling(ExperimentDefinition scenario) =>
        Warmup ?? Duration.Max(SettlingMin, scenario.Consensus.ElectionTimeoutMax * 5);
}
