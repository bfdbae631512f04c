namespace Aurigraph.History;

/// <summary>A result to record.</summary>
/// <param name="Facts">What identifies it.</param>
/// <param name="Figures">Its key figures.</param>
/// <param name="Document">summary.json or capacity.json.</param>
/// <param name="Scenario">The resolved scenario, with <c>chaos</c> instead of the faults that it drew; empty for studies.</param>
public sealed record NewResult(ResultFacts Facts, KeyFigures Figures, string Document, string Scenario);
