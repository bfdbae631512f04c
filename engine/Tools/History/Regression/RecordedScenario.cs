using Aurigraph.Runs;

namespace Aurigraph.History.Regression;

/// <summary>A scenario with its recorded results.</summary>
/// <param name="Scenario">The scenario as it is now.</param>
/// <param name="Golden">The recorded results.</param>
/// <param name="Path">Path of the golden file.</param>
public sealed record RecordedScenario(LoadedScenario Scenario, Golden Golden, string Path);
