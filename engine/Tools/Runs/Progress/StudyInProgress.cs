namespace Aurigraph.Runs.Progress;

/// <summary>What a capacity study knows so far.</summary>
/// <param name="Share">The completed share of its probes, from 0 to 1.</param>
/// <param name="Knees">An entry for each of its scenarios.</param>
public sealed record StudyInProgress(double Share, IReadOnlyList<KneeInProgress> Knees);

/// <summary>The latest estimate of a knee.</summary>
/// <param name="Scenario">Name of the scenario.</param>
/// <param name="Tps">Transactions per second; 0 if no load is sustained, null without an estimate.</param>
/// <param name="Basis"><c>calculated</c> or <c>simulated</c>; null without an estimate.</param>
public sealed record KneeInProgress(string Scenario, double? Tps, string? Basis);
