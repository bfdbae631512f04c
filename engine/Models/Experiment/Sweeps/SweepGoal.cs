namespace Aurigraph.Experiment.Sweeps;

/// <summary>One side of a trade-off.</summary>
/// <param name="Metric">The metric.</param>
/// <param name="IsMaximised">Whether more is better.</param>
public sealed record SweepGoal(string Metric, bool IsMaximised);
