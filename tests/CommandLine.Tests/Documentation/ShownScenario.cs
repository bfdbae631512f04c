using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>A whole scenario in a document. Readers copy it, so it must work or say that it does not.</summary>
internal static class ShownScenario
{
    /// <summary>The words with which a comment admits an overload.</summary>
    public const string Overloaded = "does not carry its load";

    public static bool CarriesItsLoad(string file)
    {
        ScenarioReading reading = ScenarioReader.ReadText(File.ReadAllText(file), file, []);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        var scenario = new LoadedScenario(file, [], reading.Experiment, reading);
        RunResult result = Simulator.Run(scenario, null, null, CancellationToken.None).Result;
        return result.Throughput.CommittedTps >= LoadShares.Carried * result.Throughput.OfferedTps;
    }
}
