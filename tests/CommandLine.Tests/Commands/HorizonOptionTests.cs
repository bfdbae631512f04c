using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Runs <c>capacity</c> over a horizon, for a design whose archive fills its disk in about seven hours.</summary>
public sealed class HorizonOptionTests : IDisposable
{
    private const string Archive = """
        schema: aurigraph.sim/1
        name: archive
        warmup: 1s
        duration: 2s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 2GB }
            - { role: business, cores: 2, memory: 2GB }
            - { role: slim, cores: 2, memory: 2GB, disk: { size: 1GB } }
        batching: { maxDelay: 50ms }
        crypto: { scheme: none }
        storage: { engine: memory }
        machine: { uncertainty: 0 }
        costs: { base: free, applyPerTransaction: 200us }
        workload: { stages: [ { rate: 130/s, for: rest } ] }

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("archive.yaml", Archive);

    [Theory]
    [InlineData(0)]
    [InlineData(0, "--horizon", "90min")]
    [InlineData(3, "--horizon", "2d")]
    public async Task Only_a_stated_horizon_fails_a_scenario_that_does_not_hold(int exitCode, params string[] arguments)
    {
        CommandOutcome outcome = await _folder.RunAsync(["capacity", "archive.yaml", "--seeds", "1", "--out", "study", .. arguments]);

        Assert.Equal(exitCode, outcome.ExitCode);
        if (exitCode != 0)
            Assert.Matches(@"horizon: It holds for 7(\.\d)? h: the disk of slim-container-1 is full \(at 130 TPS\)", outcome.Output);
    }

    [Theory]
    [InlineData("0h", "the horizon must be from 1s to 3650d")]
    [InlineData("1e30d", "the horizon must be from 1s to 3650d")]
    [InlineData("48", "this is not a duration")]
    [InlineData("NaNh", "this is not a duration")]
    [InlineData("soon", "this is not a duration")]
    public async Task A_horizon_that_is_not_a_duration_is_refused_with_a_remedy(string text, string cause)
    {
        CommandOutcome outcome = await _folder.RunAsync("capacity", "archive.yaml", "--out", "study", "--horizon", text);

        Assert.Equal(2, outcome.ExitCode);
        Assert.Matches($"--horizon {text}: {cause}.*--horizon 48h", outcome.Error);
        Assert.Equal(["archive.yaml"], _folder.Entries);
    }

    public void Dispose() => _folder.Dispose();
}
