using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs;

/// <summary>A valid scenario.</summary>
/// <param name="File">The file as the user named it.</param>
/// <param name="Overrides">Overrides <c>path=value</c> from the command line.</param>
/// <param name="Experiment">The experiment that it describes.</param>
/// <param name="Reading">The result of reading it.</param>
public sealed record LoadedScenario(string File, IReadOnlyList<string> Overrides, ExperimentDefinition Experiment,
    ScenarioReading Reading);
