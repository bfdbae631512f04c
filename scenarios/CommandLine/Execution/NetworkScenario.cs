using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Runs;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Execution;

/// <summary>A scenario for a command that works with a real network, whose ledger may exist already.</summary>
/// <param name="Scenario">The scenario. If it names no rule for nonces, it has the rule of the ledger that was found.</param>
/// <param name="Exists">Whether a ledger was found; false too if nothing depended on that.</param>
internal sealed record NetworkScenario(LoadedScenario Scenario, bool Exists)
{
    private const string NonceKey = "storage.nonces";

    /// <summary>Reads a scenario. If it has errors, or the search fails, prints why to standard error and returns null.</summary>
    /// <param name="file">The file.</param>
    /// <param name="overrides">Overrides from the command line.</param>
    /// <param name="search">Returns the rule of the ledger; null if there is no ledger yet.</param>
    public static NetworkScenario? Load(string file, IReadOnlyList<string> overrides, Func<ExperimentDefinition, NonceRule?> search)
    {
        string[] unordered = [.. overrides, $"{NonceKey}=any"];
        ScenarioReading stated = ScenarioReader.Read(file, overrides);
        // Ordered nonces need more memory, so the scenario of an existing ledger may be valid only without them.
        ScenarioReading reading = stated.IsValid ? stated : ScenarioReader.Read(file, unordered);
        bool isNamed = stated.IsValid && new StatedKeys(stated.OwnYaml).Value(NonceKey) is not null;
        NonceRule? found;
        try
        {
            bool matters = reading.IsValid && (!isNamed || NetworkExposure.Of(reading.Experiment)?.Refusal is not null);
            found = matters ? search(reading.Experiment!) : null;
        }
        catch (Exception problem) when (problem is ConnectionException or CertificateException or ClusterSecretException)
        {
            Terminal.Warn($"aurigraph-sim: {problem.Message}");
            return null;
        }
        LoadedScenario? scenario = found == NonceRule.Any && !isNamed ? ScenarioLoading.Load(file, unordered)
            : ScenarioLoading.Of(file, overrides, stated);
        return scenario is null ? null : new NetworkScenario(scenario, found is not null);
    }
}
