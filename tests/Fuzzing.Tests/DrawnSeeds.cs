using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing.Tests;

/// <summary>The scenarios of the first seeds, drawn once for all tests.</summary>
internal static class DrawnSeeds
{
    public static IReadOnlyList<ScenarioReading> Simulated { get; } =
        [.. Enumerable.Range(1, 500).Select(s => RandomScenario.Read((ulong)s))];

    public static IReadOnlyList<ScenarioReading> Live { get; } =
        [.. Enumerable.Range(1, 50).Select(s => RandomScenario.ReadLive((ulong)s))];
}
