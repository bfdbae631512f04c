using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Claims;

/// <summary>The results of a scenario that claims are compared with.</summary>
/// <param name="Name">Name of the scenario.</param>
/// <param name="Experiment">The experiment.</param>
/// <param name="KneeLow">Low end of the interval of the knee, per second; null without a knee.</param>
/// <param name="KneeMid">The knee, per second; null without a knee.</param>
/// <param name="KneeHigh">High end of the interval of the knee, per second; null without a knee.</param>
/// <param name="At70">The run at 70 % of the knee; null when there is none.</param>
/// <param name="AtKnee">The run at the knee; null when there is none.</param>
/// <param name="Ceilings">The closed-form ceiling of each resource that limits commits, per second; empty when not computed.</param>
public sealed record ProjectedScenario(
    string Name,
    ExperimentDefinition Experiment,
    double? KneeLow,
    double? KneeMid,
    double? KneeHigh,
    RunResult? At70,
    RunResult? AtKnee,
    IReadOnlyList<(string Resource, double Tps)> Ceilings);
