using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Live runs with one process per node in which some or all of them are killed.</summary>
[Trait("Category", "live")]
[Trait("Suite", "promises")]
[Collection(LiveCollection.Name)]
public sealed class KilledNodesTests
{
    /// <summary>The first kill comes late, because new processes on a slow machine need seconds to acknowledge anything.</summary>
    private static readonly string Scenario = LiveScenario.Text.Replace("warmup: 1s", "warmup: 11s", StringComparison.Ordinal);

    [Fact]
    public async Task Killed_processes_recover_everything_that_was_acknowledged()
    {
        string faults = """

            faults:
              - { at: 11500ms, crash: leader, restartAfter: 500ms }
              - { at: 13s, crash: business-1, restartAfter: 500ms }
            """;
        using var folder = ScenarioFolder.With("live.yaml", Scenario + faults);
        (await folder.RunAsProcessAsync("run", "live.yaml", "--live")).Exits(0);
        JsonElement summary = LiveScenario.Summary(folder);
        LiveScenario.AllIsThere(summary);
        LiveScenario.AllAgree(summary);
        Assert.Equal(2, summary.GetProperty("health").GetProperty("restarts").GetInt32());
    }

    [Theory]
    [InlineData("parallel", "validator-1 validator-2 validator-3 business-1 slim-1")]
    [InlineData("leader", "validator-1 validator-2 validator-3 business-1 slim-1")]
    [InlineData("parallel", "validator-2 validator-3 slim-1")]
    public async Task Nodes_killed_at_the_same_time_recover_and_continue(string mode, string killed)
    {
        string faults = string.Join('\n',
            killed.Split(' ').Select((node, i) => $"  - {{ at: 11700ms, crash: {node}, restartAfter: {300 + (i * 100)}ms }}"));
        using var folder = ScenarioFolder.With("live.yaml",
            $"{Scenario}\nfaults:\n{faults}\n".Replace("duration: 4s", "duration: 6s", StringComparison.Ordinal));
        (await folder.RunAsProcessAsync("run", "live.yaml", "--live", "--set", $"consensus.dissemination={mode}")).Exits(0);
        JsonElement summary = LiveScenario.Summary(folder);
        LiveScenario.AllIsThere(summary);
        LiveScenario.AllAgree(summary);
        Assert.Equal(killed.Split(' ').Length, summary.GetProperty("health").GetProperty("restarts").GetInt32());
        Assert.All(summary.GetProperty("nodes").EnumerateArray(), n => Assert.True(n.GetProperty("up").GetBoolean()));
    }
}
