using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Causes;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs;

/// <summary>A valid scenario.</summary>
/// <param name="File">The file as the user named it.</param>
/// <param name="Overrides">Overrides <c>path=value</c> from the command line.</param>
/// <param name="Experiment">The experiment that it describes.</param>
/// <param name="Reading">The result of reading it.</param>
public sealed record LoadedScenario(string File, IReadOnlyList<string> Overrides, ExperimentDefinition Experiment,
    ScenarioReading Reading)
{
    /// <summary>Adds to a completed result of this scenario why the run went wrong, and the overrides that help.</summary>
    public RunResult Diagnosed(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        var outline = new ScenarioOutline(Reading.ContainerGroups, ListsFaults: Reading.ChaosYaml is null);
        return result with { Diagnosis = RunDiagnosis.Of(result, Experiment, outline) };
    }
}
