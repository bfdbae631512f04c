using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class HistoryCommandTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Runs_are_recorded_tagged_compared_by_name_and_charted()
    {
        await RunAsync("run small.yaml --out elsewhere");
        await RunAsync("history tag latest before");
        await RunAsync("run small.yaml --set batching.maxDelay=40ms");
        await RunAsync("history tag 2 after --json");

        Assert.Equal(["after", "before"], (await JsonAsync("history list")).AsArray().Select(r => (string?)r!["tags"]![0]));
        Assert.Contains("maxDelay: 40ms", (await RunAsync("history show after --scenario")).Output);
        Assert.Matches("FAIL  finality.p95 rises 10%: .* beyond the noise of ± ", (await RunAsync("compare before after", 3)).Output);
        Assert.Equal("ok", (string?)(await JsonAsync("compare after elsewhere/small --seeds 1"))["verdict"]);
        Assert.Contains("did you mean `after`?", (await RunAsync("compare aftr before", 2)).Error);
        Assert.Contains("CHANGED  finality.p95 changed at result 2", (await RunAsync("history trend finality.p95 --html t.html")).Output);
        await RunAsync("history trend lost --html t.html");
        Assert.Contains("was not changed", (await RunAsync("history trend lost --html results/small/report.html", 2)).Error);
    }

    [Fact]
    public async Task Lower_bounds_are_marked()
    {
        await _folder.RunAsync("run", "small.yaml", "--set", "duration=3s",
            "--set", "faults=[{at: 2s, crash: validator-1}, {at: 2s, crash: validator-2}]");

        foreach (string command in (string[])["history list", "history show 1", "history trend finality.p95"])
            Assert.Contains("≥ ", (await RunAsync(command)).Output);
        Assert.True((bool)(await JsonAsync("history trend finality.p95"))["levels"]![0]!["isAtLeast"]!);
    }

    [Fact]
    public async Task The_seeds_of_a_scenario_with_chaos_are_repeats_that_draw_their_own_faults()
    {
        const string Run = "run small.yaml --set chaos.every=200ms --set chaos.longest=50ms --set chaos.kinds=[pause] --seed";
        await RunAsync($"{Run} 1");
        string simulated = (await RunAsync("compare 1 1 --seeds 2")).Output;
        await RunAsync($"{Run} 2");

        Assert.Contains("runs of A: 2", simulated);
        Assert.Equal(simulated, (await RunAsync("compare 1 1 --seeds 1")).Output);
    }

    [Theory]
    [InlineData("small.yaml", "it is not a SQLite file")]
    [InlineData(".", "it is a folder")]
    [InlineData("Host=127.0.0.1;Port=CLOSED;Password=hidden", "127.0.0.1:CLOSED (PostgreSQL) cannot be used: it does not answer")]
    [InlineData("Host=127.0.0.1:x;Password=hidden", "a wrong port")]
    [InlineData("Host=127.0.0.1;Pasword=hidden", "an unknown key")]
    [InlineData("Password=hidden", "names no host")]
    [InlineData("postgres://ci:hidden@127.0.0.1:CLOSED/results", "is given as a URL")]
    public async Task A_history_that_cannot_be_used_exits_2_and_nothing_is_written(string history, string cause)
    {
        using ClosedPort closed = new();
        history = history.Replace("CLOSED", $"{closed.Address.Port}", StringComparison.Ordinal);
        cause = cause.Replace("CLOSED", $"{closed.Address.Port}", StringComparison.Ordinal);
        foreach (string command in (string[])["run small.yaml", "capacity small.yaml", "history list", "compare a b"])
        {
            string error = (await RunAsync($"{command} --history {history}", 2)).Error;
            Assert.Contains(cause, error);
            Assert.DoesNotContain("hidden", error);
        }
        Assert.Equal(["small.yaml"], _folder.Entries);
        Assert.Equal(ScenarioFolder.Small, await File.ReadAllTextAsync(_folder["small.yaml"]));
    }

    [Theory]
    [InlineData("history list", "There is no history at results/history.db")]
    [InlineData("history list --last x", "--last x: a whole number")]
    [InlineData("history trend lost --html ", "an empty one was given")]
    [InlineData("compare a b --seeds 0", "--seeds: a whole number")]
    [InlineData("run small.yaml --history small.yaml/h.db", "is a file, not a folder")]
    public async Task A_wrong_command_line_exits_2(string line, string cause) => Assert.Contains(cause, (await RunAsync(line, 2)).Error);

    private async Task<CommandOutcome> RunAsync(string line, int exitCode = 0) => (await _folder.RunAsync(line.Split(' '))).Exits(exitCode);

    private async Task<JsonNode> JsonAsync(string line) => JsonNode.Parse((await RunAsync($"{line} --json")).Output)!;
}
