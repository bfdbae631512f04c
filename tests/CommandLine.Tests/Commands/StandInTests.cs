using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>With the costs of other software, every report says that our node stands in for it.</summary>
public sealed class StandInTests : IDisposable
{
    private const string Notice = "own node stands in for Ledger 7, with fitted costs. That leaves out";

    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall("costs: { base: fitted.yaml }\n");

    public StandInTests()
    {
        File.WriteAllText(_folder["fitted.yaml"],
            "base: free\nsoftware: Ledger 7\nversion: 0.0.1\napplyPerTransaction: 500us\nwakeUp: 5us\nmemoryPerProcess: 50MB\n");
        File.WriteAllText(_folder["own.yaml"], ScenarioFolder.Small + "costs: { base: free, wakeUp: 5us }\n");
        File.WriteAllText(_folder["sweep.yaml"],
            "schema: aurigraph.sim/sweep/1\nname: delays\nscenario: small.yaml\nvary: { batching.maxDelay: [5ms, 9ms] }");
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("validate small.yaml", "")]
    [InlineData("validate small.yaml --json", "")]
    [InlineData("run small.yaml", "report.html summary.json")]
    [InlineData("capacity small.yaml --seeds 1", "report.html report.md capacity.json")]
    [InlineData("plan small.yaml --target 1K/s --no-verify --out designs", "plan.html plan.json")]
    [InlineData("sweep sweep.yaml", "report.html sweep.json")]
    [InlineData("compare own.yaml small.yaml --seeds 1", "compare.html")]
    [InlineData("compare own.yaml small.yaml --seeds 1 --json", "")]
    public async Task The_terminal_and_each_file_have_the_notice(string line, string files)
    {
        Assert.Contains(Notice, (await _folder.RunAsync(line.Split(' '))).Exits(0).Output, StringComparison.Ordinal);

        foreach (string name in files.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            string text = await File.ReadAllTextAsync(_folder[_folder.Entries.Single(entry => Path.GetFileName(entry) == name)]);
            Assert.Contains(Notice, text, StringComparison.Ordinal);
            Assert.DoesNotContain("never measured", text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("run own.yaml", "report.html summary.json")]
    [InlineData("run small.yaml", "report.html summary.json")]
    [InlineData("capacity own.yaml --seeds 1", "report.html report.md capacity.json")]
    [InlineData("plan own.yaml --target 1K/s --no-verify --out designs", "plan.html plan.json")]
    [Trait("Category", "slow")]
    public async Task A_failed_check_of_the_costs_is_repeated_also_for_our_node(string line, string files)
    {
        const string Failed = "projected memory is far off";
        string output = (await _folder.RunAsync([.. line.Split(' '), "--set", $"costs.failedCheck={Failed}"])).Exits(0).Output;

        Assert.Contains($"The costs failed their check against the network’s past: {Failed}.", output, StringComparison.Ordinal);
        Assert.Equal(line.Contains("small", StringComparison.Ordinal), output.Contains("stands in", StringComparison.Ordinal));
        foreach (string name in files.Split(' '))
        {
            string text = await File.ReadAllTextAsync(_folder[_folder.Entries.Single(entry => Path.GetFileName(entry) == name)]);
            Assert.Contains(name.EndsWith(".json", StringComparison.Ordinal) ? $"\"failedCheck\": \"{Failed}" : $"past: {Failed}", text,
                StringComparison.Ordinal);
        }
    }

    [Fact]
    [Trait("Category", "slow")]
    public async Task A_failed_check_does_not_replace_the_scope_of_a_capacity_report()
    {
        (await _folder.RunAsync("capacity", "own.yaml", "--seeds", "1", "--out", "c", "--set", "costs.failedCheck=far off")).Exits(0);

        string page = await File.ReadAllTextAsync(_folder["c/report.html"]);
        Assert.Contains("not measurements of other software", page, StringComparison.Ordinal);
        Assert.Contains("The costs failed their check", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_check_and_the_trend_of_its_results_have_the_notice()
    {
        (await _folder.RunAsync("record", "small.yaml")).Exits(0);

        foreach (
            string line in (string[])["check small.yaml", "check small.yaml --json", "history trend lost", "history trend lost --json"])
            Assert.Contains(Notice, (await _folder.RunAsync(line.Split(' '))).Exits(0).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_comparison_of_results_says_which_of_them_is_a_stand_in()
    {
        (await _folder.RunAsync("run", "own.yaml", "--out", "a")).Exits(0);
        (await _folder.RunAsync("run", "small.yaml", "--out", "b")).Exits(0);

        CommandOutcome outcome = (await _folder.RunAsync("compare", "a", "b", "--out", "page")).Exits(0);

        Assert.Contains($"B: Aurigraph.Sim’s {Notice}", outcome.Output, StringComparison.Ordinal);
        Assert.Contains(Notice, await File.ReadAllTextAsync(_folder["page/compare.html"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_errors_and_releases_of_our_node_apply_only_to_our_node()
    {
        string own = (await _folder.RunAsync("run", "own.yaml", "--details", "--set", "costs.version=0.0.1")).Exits(0).Output;
        string other = (await _folder.RunAsync("run", "small.yaml", "--details")).Exits(0).Output;

        Assert.All(["90 % range", "costs.other-release"], text =>
            Assert.Equal((true, false), (own.Contains(text, StringComparison.Ordinal), other.Contains(text, StringComparison.Ordinal))));
    }

    [Fact]
    public async Task A_scenario_without_the_key_has_it_in_no_file()
    {
        (await _folder.RunAsync("run", "own.yaml")).Exits(0);

        Assert.DoesNotContain("software", await File.ReadAllTextAsync(_folder["results/small/scenario.yaml"]), StringComparison.Ordinal);
        Assert.False(JsonNode.Parse(await File.ReadAllTextAsync(_folder["results/small/summary.json"]))!.AsObject().ContainsKey("standIn"));
    }
}
