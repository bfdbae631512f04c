using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public class FuzzCommandTests
{
    [Fact]
    public async Task Cores_are_fuzzed_without_a_scenario()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = await folder.RunAsync("fuzz", "--core", "--seeds", "1..20");
        outcome.Exits(0);
        Assert.Matches("(?s)^20 seeds: none failed.*core input.*log truncated", outcome.Output);
        (await folder.RunAsync("fuzz", "--core", "small.yaml")).Exits(2);
    }

    [Fact]
    public async Task A_folder_that_cannot_be_written_is_an_error_before_the_first_seed()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = await folder.RunAsync("fuzz", "--seeds", "1", "--out", "small.yaml/capsules");
        outcome.Exits(2);
        Assert.Contains("--out small.yaml/capsules: this folder cannot be written", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(outcome.Output);
        Assert.Equal(["small.yaml"], folder.Entries);
    }

    [Fact]
    public async Task The_example_for_a_wrong_time_is_a_valid_time()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = await folder.RunAsync("fuzz", "--minutes", "ten");
        outcome.Exits(2);
        Assert.Contains("for example --minutes 10", outcome.Error, StringComparison.Ordinal);
    }
}
