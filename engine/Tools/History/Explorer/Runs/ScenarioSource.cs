using Aurigraph.History.Explorer.Results;
using Aurigraph.Scenarios;

namespace Aurigraph.History.Explorer.Runs;

/// <summary>The scenarios that a browser can change and simulate: those of the catalog, and those of the results in the folder.</summary>
internal sealed class ScenarioSource(ResultIndex index)
{
    private const int ResultsMax = 200;

    /// <summary>Lists the scenarios of the catalog, then those of the newest results.</summary>
    public IEnumerable<ScenarioName> List() => Catalog.BuiltIn.Scenarios().Select(s => new ScenarioName(s.Name, s.Description))
        .Concat(index.List().Where(r => r.Kind == "run").Take(ResultsMax).Select(r =>
            new ScenarioName(r.Id == "." ? "scenario.yaml" : $"{r.Id}/scenario.yaml", $"The scenario of an earlier run of {r.Scenario}.")));

    /// <summary>Reads a scenario with changes. Neither may refer to other files.</summary>
    public ScenarioReading Read(string name, IReadOnlyList<string> changes) =>
        Path.GetFileName(name) == "scenario.yaml" && index.Locate(name) is { } file
            ? ScenarioReader.ReadClosedFile(file, changes)
            : ScenarioReader.ReadClosed(name, changes);
}

/// <summary>A scenario that can be simulated.</summary>
internal sealed record ScenarioName(string Name, string Description);
