using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Live runs in which the nodes of a container share a process.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class SharedProcessTests
{
    private static readonly string Scenario = LiveScenario.Text
        .Replace("role: validator, count: 3, cores: 2, memory: 1GB", "role: validator, count: 3, nodes: 2, cores: 2, memory: 256MB",
            StringComparison.Ordinal)
        .Replace("duration: 4s", "duration: 6s", StringComparison.Ordinal);

    [Fact]
    public async Task Single_nodes_and_whole_containers_crash_pause_and_recover()
    {
        using var folder = ScenarioFolder.With("live.yaml", Scenario + """

            faults:
              - { at: 1s, crash: validator-1, restartAfter: 500ms, disk: torn }
              - { at: 2s, pause: validator-container-2, for: 1s }
              - { at: 2500ms, crash: validator-3, restartAfter: 200ms }
              - { at: 4s, diskError: validator-2, for: 500ms }
              - { at: 5s, crash: validator-container-3, restartAfter: 500ms }
            """);

        (await folder.RunAsProcessAsync("run", "live.yaml", "--live", "--keep", "kept")).Exits(0);

        JsonElement summary = LiveScenario.Summary(folder);
        LiveScenario.AllIsThere(summary);
        LiveScenario.AllAgree(summary);
        Assert.All(summary.GetProperty("nodes").EnumerateArray(), n => Assert.True(n.GetProperty("up").GetBoolean()));
        Assert.InRange(summary.GetProperty("health").GetProperty("restarts").GetInt32(), 4, 5);
        Assert.All(summary.GetProperty("containers").EnumerateArray(),
            c => Assert.InRange(c.GetProperty("memoryPeak").GetInt64(), 10_000_000, c.GetProperty("memoryLimit").GetInt64()));
        Assert.Equal(
            ["business-1", "slim-1", "validator-container-1", "validator-container-2", "validator-container-3"],
            Directory.GetFiles(folder["kept"], "node.log", SearchOption.AllDirectories)
                .Select(log => Path.GetFileName(Path.GetDirectoryName(log))).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("run", "live.yaml", "--live")]
    [InlineData("node", "--config", "live.yaml", "--id", "validator-1")]
    public async Task Nodes_that_cannot_fit_say_so_before_anything_starts(params string[] command)
    {
        using var folder = ScenarioFolder.With("live.yaml", Scenario.Replace("256MB", "100MB", StringComparison.Ordinal));

        CommandOutcome outcome = await folder.RunAsync(command);

        Assert.Matches(
            @"validator-container-1 needs at least \d+MB to run live, but its limit is 100MB; give it more `memory`",
            outcome.Exits(ExitCode.Usage).Error);
        Assert.Equal(["live.yaml"], folder.Entries);
    }
}
