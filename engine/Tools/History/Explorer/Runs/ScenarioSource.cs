using Aurigraph.History.Explorer.Results;
using Aurigraph.Scenarios;

namespace Aurigraph.History.Explorer.Runs;

/// <summary>The scenarios that a browser can change and simulate: those of the catalog, and those of the results in the folder.</summary>
internal sealed class ScenarioSource(ResultIndex index)
{
    private const int ResultsMax = 200;

    /// <summary>Lists the scenarios of the catalog, then those of the newest results.</summary>
    public IEnumerable<ScenarioName> List() => Catalog.BuiltIn.Scenarios().Select(s => new ScenarioName(s.Name, s.Description))
        .Concat(index.List().Where(r => r.ScenarioFile is not null).Take(ResultsMax).Select(Named));

    /// <summary>Whether a name is the path of a result's scenario in the folder.</summary>
    public bool IsOfResult(string name) => FileOf(name) is not null;

    /// <summary>Reads a scenario with changes. Neither may refer to other files.</summary>
    public ScenarioReading Read(string name, IReadOnlyList<string> changes) =>
        FileOf(name) is { } file ? ScenarioReader.ReadClosedFile(file, changes) : ScenarioReader.ReadClosed(name, changes);

    private static ScenarioName Named(ListedResult result) => new(result.ScenarioFile!, result.Kind == "run"
        ? $"The scenario of an earlier run of {result.Scenario}."
        : $"The scenario of the study of {result.Scenario}. Questions use the service level and the options of that study.");

    private string? FileOf(string name) => Path.GetFileName(name) == ResultIndex.ScenarioName ? index.Locate(name) : null;
}

/// <summary>A scenario that can be simulated.</summary>
internal sealed record ScenarioName(string Name, string Description);
