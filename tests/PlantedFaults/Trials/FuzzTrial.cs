using Aurigraph.Fuzzing;
using Aurigraph.Scenarios;

namespace Aurigraph.PlantedFaults.Tests.Trials;

/// <summary>The command <c>fuzz</c>: a scenario of the whole simulated network, with faults.</summary>
internal static class FuzzTrial
{
    /// <summary>Runs the text of a scenario. Returns what went wrong first, or null.</summary>
    public static string? Run(string scenario) =>
        SeedRun.Execute(seed: 0, ScenarioReader.ReadText(scenario, "scenario"), CancellationToken.None).Finding?.Message;
}
