using Aurigraph.Scenarios;

namespace Aurigraph.Runs.Tests;

/// <summary>Scenarios of this repository.</summary>
internal static class RepositoryScenario
{
    /// <summary>Reads a scenario by its path in the repository.</summary>
    public static LoadedScenario Load(string name)
    {
        string path = RepositoryFolder.PathOf(name);
        ScenarioReading reading = ScenarioReader.Read(path);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return new LoadedScenario(path, [], reading.Experiment, reading);
    }
}
