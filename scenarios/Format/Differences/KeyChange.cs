namespace Aurigraph.Scenarios.Differences;

/// <summary>A change from one scenario to another that can be tried by itself.</summary>
/// <param name="Keys">The keys that change; several if they are valid only together.</param>
/// <param name="Needs">Keys that must change first, because the scenario is invalid or does not fit its memory otherwise; mostly
/// empty.</param>
/// <param name="From">The values in the first scenario, for readers.</param>
/// <param name="To">The values in the second.</param>
public sealed record KeyChange(IReadOnlyList<string> Keys, IReadOnlyList<string> Needs, string From, string To);
