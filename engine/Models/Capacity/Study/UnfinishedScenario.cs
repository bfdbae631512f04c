using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Study;

/// <summary>A scenario whose search had not ended when its study was stopped.</summary>
/// <param name="Experiment">The scenario.</param>
/// <param name="Knee">The last estimate of its knee, which has no interval; null if there was none.</param>
public sealed record UnfinishedScenario(ExperimentDefinition Experiment, EarlyKnee? Knee);
