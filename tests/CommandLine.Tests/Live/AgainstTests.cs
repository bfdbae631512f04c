using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

[Trait("Category", "live")]
[Trait("Suite", "promises")]
[Collection(LiveCollection.Name)]
public sealed class AgainstTests
{
    /// <summary>The previous release if it was built, and otherwise this build.</summary>
    private static readonly string Other =
        Environment.GetEnvironmentVariable("AURIGRAPH_OLD_PROGRAM") ?? Path.Combine(AppContext.BaseDirectory, "aurigraph-sim.dll");

    [Fact]
    public async Task Two_builds_run_in_turn_and_leave_only_their_comparison()
    {
        using var folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);

        CommandOutcome outcome = (await folder.RunAsProcessAsync("run", "alone.yaml", "--live", "--against", Other, "--pairs", "2",
            "--set", "duration=2s", "--fail-on", "lost rises 0", "--json")).Exits(0);

        JsonArray runs = JsonNode.Parse(outcome.Output)!["runs"]!.AsArray();
        Assert.Equal("other this this other", string.Join(' ', runs.Select(run => (string)run!["build"]!)));
        Assert.All(runs, run => Assert.True((double)run!["machineSpeed"]! > 0 && (double)run["figures"]!["cpu.perTransactionMs"]! > 0));
        Assert.Equal(folder["results/alone-against"], Assert.Single(Directory.GetFileSystemEntries(folder["results"])));
    }

    [Requires(Need.Linux)]
    [SupportedOSPlatform("linux")]
    public async Task A_comparison_that_ends_early_keeps_its_finished_pairs()
    {
        using var folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);
        await File.WriteAllTextAsync(folder["runs-twice"], $"""
            #!/bin/sh
            echo run >> "$0.log"
            [ "$(wc -l < "$0.log")" -le 2 ] && exec dotnet "{Other}" "$@"
            """);
        File.SetUnixFileMode(folder["runs-twice"], UnixFileMode.UserRead | UnixFileMode.UserExecute);

        CommandOutcome outcome = await folder.RunAsProcessAsync(
            "run", "alone.yaml", "--live", "--against", "./runs-twice", "--pairs", "3", "--set", "duration=1s");

        Assert.NotEqual(0, outcome.ExitCode);
        Assert.Contains("Its 2 finished pairs are in", outcome.Error, StringComparison.Ordinal);
        JsonNode saved = JsonNode.Parse(await File.ReadAllTextAsync(folder["results/alone-against/builds.json"]))!;
        Assert.Equal(4, saved["runs"]!.AsArray().Count);
    }
}
