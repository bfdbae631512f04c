using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class CompareCommandTests : IDisposable
{
    private readonly ScenarioFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Writes the result of the small run with its committed rate scaled by a factor.</summary>
    private void Result(string name, double share)
    {
        JsonObject summary = SummaryDocument.Build(SmallRun.Run.Result);
        summary["throughput"]!["committedTps"] = (double)summary["throughput"]!["committedTps"]! * share;
        Directory.CreateDirectory(_folder[name]);
        File.WriteAllText(_folder[$"{name}/summary.json"], summary.ToJsonString());
    }

    [Fact]
    public async Task Two_results_are_compared_side_by_side_in_text_and_HTML()
    {
        Result("before", 1);
        Result("after", 0.9);
        CommandOutcome outcome = (await _folder.RunAsync("compare", "before", "after/summary.json")).Exits(0);

        Assert.Contains("From before to after: committed", outcome.OutputLines[0], StringComparison.Ordinal);
        Assert.Contains(outcome.OutputLines, l => l.Contains("throughput.committedTps", StringComparison.Ordinal) &&
            l.EndsWith("−10 %", StringComparison.Ordinal));
        Assert.Contains("<!doctype html>", File.ReadAllText(_folder["results/compare-before-after/compare.html"]),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_change_that_breaks_a_rule_exits_3_and_is_reported()
    {
        Result("before", 1);
        Result("after", 0.9);
        CommandOutcome outcome = (await _folder.RunAsync("compare", "before", "after", "--fail-on", "committedTps drops 5%", "--fail-on",
            "finality.p95 rises 5%", "--out", "page")).Exits(3);

        Assert.Contains(outcome.OutputLines,
            l => l.StartsWith("  FAIL  committedTps drops 5%: throughput.committedTps went from", StringComparison.Ordinal));
        Assert.Contains(outcome.OutputLines, l => l.StartsWith("  ok    finality.p95 rises 5%", StringComparison.Ordinal));
        Assert.True(File.Exists(_folder["page/compare.html"]));
    }

    [Theory]
    [InlineData(false, 80, true, "rises", 3, "to ≥ 80 ms (≥ −20 %). A lower bound cannot")]
    [InlineData(false, 120, true, "drops", 0, "(≥ +20 %)")]
    [InlineData(true, 80, false, "rises", 0, "(≤ −20 %)")]
    [InlineData(true, 120, false, "drops", 3, "cannot rule out")]
    [InlineData(false, 100, true, "changes", 3, "cannot rule out")]
    [InlineData(true, 99, true, "rises", 3, "(unknown)")]
    [InlineData(true, 100, true, "changes", 0, "measured the same")]
    public async Task A_rule_passes_only_if_lower_bounds_clear_it(bool boundA, int b, bool boundB, string verb, int code, string text)
    {
        foreach ((string file, int p95, bool isBound) in ((string, int, bool)[])[("a.json", 100, boundA), ("b.json", b, boundB)])
        {
            JsonObject summary = SummaryDocument.Build(SmallRun.Run.Result);
            summary["finality"]!["p95"] = p95;
            summary["finality"]!["isAtLeast"] = new JsonArray(JsonValue.Create(isBound ? "p95" : "max"));
            await File.WriteAllTextAsync(_folder[file], summary.ToJsonString());
        }
        CommandOutcome outcome = await _folder.RunAsync("compare", "a.json", "b.json", "--fail-on", $"finality.p95 {verb} 10%");

        Assert.Contains(text, outcome.Exits(code).Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("before", "nowhere", "finality.p95 rises 5%", "nowhere: there is no such file or folder.")]
    [InlineData("before", "before", "finality.p59 rises 5%",
        "--fail-on finality.p59 rises 5%: `finality.p59` is not a metric; did you mean `finality.p50`?")]
    [InlineData("before", "before", "finality.p95 explodes", "this is not a rule")]
    public async Task Invalid_input_exits_2_with_its_cause_and_writes_nothing(string a, string b, string rule, string error)
    {
        Result("before", 1);
        CommandOutcome outcome = (await _folder.RunAsync("compare", a, b, "--fail-on", rule)).Exits(2);

        Assert.Contains(error, outcome.Error, StringComparison.Ordinal);
        Assert.Empty(outcome.Output);
        Assert.False(Directory.Exists(_folder["results"]));
    }

    [Fact]
    public async Task A_page_that_cannot_be_written_exits_2()
    {
        Result("before", 1);
        File.WriteAllText(_folder["taken"], "");
        CommandOutcome outcome = (await _folder.RunAsync("compare", "before", "before", "--out", "taken")).Exits(2);

        Assert.Contains("name another path, or free space and permissions there.", outcome.Error, StringComparison.Ordinal);
        Assert.StartsWith("From before to before", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_difference_of_two_scenarios_is_attributed_to_the_key_that_causes_it()
    {
        Scenarios();
        CommandOutcome outcome = await _folder.RunAsync("compare", "a.yaml", "b.yaml", "--set", "warmup=500ms", "--json", "--fail-on",
            "finality.p95 rises 5ms");

        JsonNode document = JsonNode.Parse(outcome.Exits(3).Output)!;
        static double P95(JsonNode? of) => (double)of!["finalityP95"]!["mean"]!;
        JsonArray changes = document["changes"]!.AsArray();
        Assert.Equal([("batching.maxDelay", false), ("batching.maxTransactions", true)],
            changes.Select(c => ((string)c!["keys"]![0]!, (bool)c["noEffect"]!)));
        Assert.InRange(P95(changes[0]!["effect"]), 15, 25);
        Assert.InRange((double)changes[0]!["effect"]!["finalityP95"]!["noise"]!, 1e-6, 5);
        Assert.Equal(P95(document["difference"]), P95(changes[0]!["effect"]) + P95(document["interaction"]), 9);
    }

    [Fact]
    public async Task Overloaded_scenarios_are_named_so_in_the_headline_of_text_and_page()
    {
        Scenarios();
        CommandOutcome outcome = (await _folder.RunAsync("compare", "a.yaml", "b.yaml", "--seeds", "1", "--set", "warmup=500ms", "--set",
            "deployment.containers[1].cores=0.02", "--out", "page")).Exits(0);

        Assert.Contains("All runs are overloaded", outcome.OutputLines[0], StringComparison.Ordinal);
        Assert.Contains("All runs are overloaded", File.ReadAllText(_folder["page/compare.html"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Scenarios_with_different_loads_are_named_so_in_the_headline()
    {
        Scenarios();
        File.WriteAllText(_folder["b.yaml"],
            Regex.Replace(ScenarioFolder.Small, @"rate: [\w.]+/s", "rate: 123/s", RegexOptions.NonBacktracking));
        CommandOutcome outcome = (await _folder.RunAsync("compare", "a.yaml", "b.yaml", "--seeds", "1")).Exits(0);

        Assert.Contains("They offer different loads", outcome.OutputLines[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("is a scenario and before is a result", "before", "a.yaml")]
    [InlineData("did you mean `option-b`", "a.yaml", "option-bb")]
    [InlineData("--set: it changes scenarios", "before", "baseline", "--set", "seed=1")]
    public async Task Results_and_scenarios_are_not_mixed_and_a_result_comes_before_the_catalog(string message, params string[] arguments)
    {
        Scenarios();
        Result("before", 1);
        Result("baseline", 1);

        Assert.Contains(message, (await _folder.RunAsync(["compare", .. arguments])).Exits(2).Error, StringComparison.Ordinal);
    }

    private void Scenarios()
    {
        File.WriteAllText(_folder["a.yaml"], ScenarioFolder.Small);
        File.WriteAllText(_folder["b.yaml"],
            ScenarioFolder.Small.Replace("maxDelay: 10ms", "{ maxDelay: 30ms, maxTransactions: 50K }", StringComparison.Ordinal));
    }
}
