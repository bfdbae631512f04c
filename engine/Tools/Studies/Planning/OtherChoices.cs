using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>What the user of a scenario could choose otherwise: the signature scheme, the size of a transaction, and the number of
/// accounts.</summary>
internal static class OtherChoices
{
    /// <summary>One other value of each choice, in words and as an override: the last value that the scenario lists for it, or else a
    /// usual one.</summary>
    public static IEnumerable<(string Change, string Setting)> Of(LoadedScenario scenario)
    {
        ExperimentDefinition now = scenario.Experiment;
        bool isClassic = now.Crypto.Scheme is SignatureScheme.Ed25519 or SignatureScheme.EcdsaP256;
        yield return Other("crypto.scheme", isClassic ? "ml-dsa-65" : "ed25519", scheme => $"signatures with {scheme}");
        if (now.Workload.Mix is null)
            yield return Other("workload.transactionSize", $"{now.Workload.TransactionSize * 2L}", size => $"transactions of {size}");
        yield return Other("workload.accounts.count", NumberFormat.Short(10.0 * now.Workload.Accounts.Count), n => $"{n} accounts");

        (string, string) Other(string key, string usual, Func<string, string> words)
        {
            string value = Listed(scenario, key) ?? usual;
            return (words(value), $"{key}={value}");
        }
    }

    /// <summary>The last other value that a scenario lists for a key; null if it lists none.</summary>
    private static string? Listed(LoadedScenario scenario, string key) => scenario.Reading.Draws!.Inputs.Where(input => input.Path == key)
        .SelectMany(input => input.Among.Append(input.High).Except([input.Nominal])).OfType<string>().LastOrDefault();
}
