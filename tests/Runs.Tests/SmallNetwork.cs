using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs.Tests;

/// <summary>Runs three validators and a business node under a light load, with some keys changed.</summary>
internal static class SmallNetwork
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: small
        warmup: 500ms
        duration: 2s
        drain: 500ms
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB, region: dc }
            - { role: business, cores: 2, memory: 1GB, region: dc }
        batching: { maxDelay: 10ms }
        workload: { accounts: { count: 1K }, stages: [ { rate: 2K/s, for: rest } ] }
        """;

    public static LoadedScenario Read(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "small.yaml", overrides);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return new LoadedScenario("small.yaml", overrides, reading.Experiment, reading);
    }

    public static RunResult Run(params string[] overrides) => Simulator.Run(Read(overrides), null, null, CancellationToken.None).Result;

    public static string VerdictOf(RunResult result, params string[] overrides) => Verdict.Of(result, Read(overrides).Experiment).Sentence;

    public static string WarningOf(RunResult result, string code) =>
        Assert.Single(result.Warnings, warning => string.Equals(warning.Code, code, StringComparison.Ordinal)).Text;
}
