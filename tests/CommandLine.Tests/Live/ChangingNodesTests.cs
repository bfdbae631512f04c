using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Live runs with one process per node in which voters join and leave.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ChangingNodesTests
{
    [Fact]
    public async Task A_voter_joins_and_another_leaves_in_separate_processes()
    {
        string scenario = LiveScenario.Text.Replace("count: 3", "count: 4", StringComparison.Ordinal)
            .Replace("duration: 4s", "duration: 7s", StringComparison.Ordinal) + """

            faults:
              - { at: 1500ms, join: validator-4 }
              - { at: 4500ms, leave: validator-1 }
            """;
        using var folder = ScenarioFolder.With("live.yaml", scenario);
        (await folder.RunAsProcessAsync("run", "live.yaml", "--live")).Exits(0);
        JsonElement summary = LiveScenario.Summary(folder);
        LiveScenario.AllIsThere(summary);
        LiveScenario.AllAgree(summary);
        Assert.Equal(["validator-1"], summary.GetProperty("nodes").EnumerateArray().Where(n => !n.GetProperty("up").GetBoolean())
            .Select(n => n.GetProperty("id").GetString()));
        Assert.Equal(3, summary.GetProperty("consensus").GetProperty("voters").GetInt32());
        Assert.Equal(0, summary.GetProperty("health").GetProperty("restarts").GetInt32());
    }
}
