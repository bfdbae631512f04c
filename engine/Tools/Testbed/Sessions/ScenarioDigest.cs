using Aurigraph.Live.Network.Agreement;
using Aurigraph.Scenarios;

namespace Aurigraph.Testbed.Sessions;

/// <summary>Identifies the network that a scenario describes, so that nodes can check that they belong together. The digest covers only
/// the <see cref="NetworkTerms"/>, and is the same in every release.</summary>
public static class ScenarioDigest
{
    /// <summary>Computes the digest of a resolved scenario.</summary>
    /// <exception cref="ArgumentException">The text is not a valid scenario.</exception>
    public static ReadOnlyMemory<byte> Of(string resolvedYaml)
    {
        ScenarioReading reading = ScenarioReader.ReadText(resolvedYaml, "scenario.yaml");
        return NetworkTerms.DigestOf(reading.Experiment
            ?? throw new ArgumentException($"Not a resolved scenario: {string.Join("; ", reading.Errors)}", nameof(resolvedYaml)));
    }
}
