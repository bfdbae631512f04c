namespace Aurigraph.History.Explorer.Runs;

/// <summary>What a browser asks to simulate.</summary>
/// <param name="Scenario">Name of a scenario in the catalog, or the path of one in the served folder.</param>
/// <param name="Changes">Overrides of the form <c>path=value</c>.</param>
internal sealed record RunRequest(string Scenario, IReadOnlyList<string>? Changes);
