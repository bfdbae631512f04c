using Aurigraph.CommandLine.Output;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Reads scenarios and prints their errors.</summary>
internal static class ScenarioLoading
{
    /// <summary>Reads a scenario. If it has errors, prints all of them to standard error and returns null.</summary>
    public static LoadedScenario? Load(string file, IReadOnlyList<string> overrides) =>
        Of(file, overrides, ScenarioReader.Read(file, overrides));

    /// <summary>The same for a scenario that has been read.</summary>
    public static LoadedScenario? Of(string file, IReadOnlyList<string> overrides, ScenarioReading reading)
    {
        if (reading.IsValid)
            return new LoadedScenario(file, overrides, reading.Experiment, reading);
        Terminal.Warn(
            [.. reading.Errors.Select(f => f.ToString()), $"{Counted.Of(reading.Errors.Count, "error")}; nothing was run."]);
        return null;
    }

    /// <summary>Reads a scenario for a command whose answer is about full speed. A scale model is an error, too.</summary>
    public static LoadedScenario? LoadAtFullSpeed(string file, IReadOnlyList<string> overrides)
    {
        LoadedScenario? scenario = Load(file, overrides);
        if (scenario is null || scenario.Experiment.Live.Slowdown == 1)
            return scenario;
        Terminal.Warn($"aurigraph-sim: {file}: live.slowdown: this command is about full speed and takes no scale model; " +
            "remove the key, or add --set live.slowdown=1.");
        return null;
    }
}
