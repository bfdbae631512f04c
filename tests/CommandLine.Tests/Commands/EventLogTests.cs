using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public class EventLogTests
{
    [Fact]
    public async Task The_log_holds_the_selected_events_of_a_run()
    {
        using var folder = ScenarioFolder.WithSmall();
        (await folder.RunAsync("run", "small.yaml", "--log", "events.log", "--nodes", "validator-1,validator-2", "--to", "1s")).Exits(0);
        string[] lines = await File.ReadAllLinesAsync(folder["events.log"]);
        Assert.Contains(lines, l => l.EndsWith("leads in term 1", StringComparison.Ordinal));
        Assert.All(lines, l => Assert.Matches("^ {3}[01]\\.[0-9]{6}  validator-[12] ", l));
    }

    [Theory]
    [InlineData("--nodes: 'validator-99' is not a node of the scenario", "--nodes", "validator-99")]
    [InlineData("--from 5s is after --to 2s", "--from", "5s", "--to", "2s")]
    [InlineData("--to soon:", "--to", "soon")]
    public async Task A_selection_that_makes_no_sense_is_an_error_and_nothing_is_written(string problem, params string[] options)
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = await folder.RunAsync(["run", "small.yaml", "--log", "events.log", .. options]);
        outcome.Exits(2);
        Assert.Contains(problem, outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["small.yaml"], folder.Entries);
    }

    [Fact]
    public async Task A_log_that_cannot_be_written_is_an_error_before_the_run()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = await folder.RunAsync("run", "small.yaml", "--log", "missing/events.log");
        outcome.Exits(2);
        Assert.Contains("--log: missing/events.log cannot be written", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["small.yaml"], folder.Entries);
    }

    [Requires(Need.Signals)]
    public async Task A_log_on_a_full_disk_is_an_error_before_the_run()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = await folder.RunAsync("run", "small.yaml", "--log", "/dev/full");
        outcome.Exits(2);
        Assert.Contains("--log: /dev/full cannot be written", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["small.yaml"], folder.Entries);
    }

    [Fact]
    public async Task A_log_replaces_an_earlier_log_but_no_other_file()
    {
        using var folder = ScenarioFolder.WithSmall();
        (await folder.RunAsync("run", "small.yaml", "--log", "events.log")).Exits(0);
        (await folder.RunAsync("run", "small.yaml", "--log", "events.log")).Exits(0);
        CommandOutcome outcome = await folder.RunAsync("run", "small.yaml", "--log", "small.yaml");
        outcome.Exits(2);
        Assert.Contains("--log: small.yaml exists and is not a log", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(ScenarioFolder.Small, await File.ReadAllTextAsync(folder["small.yaml"]));
    }

    [Fact]
    public async Task An_earlier_log_survives_if_the_report_cannot_be_written()
    {
        using var folder = ScenarioFolder.WithSmall();
        (await folder.RunAsync("run", "small.yaml", "--log", "events.log")).Exits(0);
        string log = await File.ReadAllTextAsync(folder["events.log"]);
        (await folder.RunAsync("run", "small.yaml", "--log", "events.log", "--out", "small.yaml")).Exits(2);
        Assert.Equal(log, await File.ReadAllTextAsync(folder["events.log"]));
    }

    [Fact]
    public async Task Options_of_the_log_need_a_log()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = await folder.RunAsync("run", "small.yaml", "--from", "1s");
        outcome.Exits(2);
        Assert.Contains("--from needs --log FILE", outcome.Error, StringComparison.Ordinal);
    }
}
