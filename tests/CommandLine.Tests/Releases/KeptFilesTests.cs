using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.History.Regression;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>The files that earlier releases wrote open whole. See tests/Releases/files.sh.</summary>
public sealed class KeptFilesTests
{
    public static TheoryData<string> Releases => ["cbf01661", "5d65203d", "32976a76", "83907880", "7cd25d2c", "f3485a82", "19a29868"];

    public static TheoryData<string> ReleasesWithHistory => ["5d65203d", "32976a76", "83907880", "7cd25d2c", "f3485a82", "19a29868"];

    [Theory]
    [MemberData(nameof(Releases))]
    public async Task A_golden_file_has_the_figures_of_its_run_and_all_of_them_are_still_checked(string release)
    {
        using ScenarioFolder folder = Copy(release);
        JsonNode summary = Json(folder, "result/summary.json");

        Golden golden = GoldenFile.Read(folder["small.golden.json"]);

        Assert.Equal((string?)summary["traceHash"], golden.TraceHash);
        Assert.Equal((double?)summary["finality"]!["p95"], golden.Figures["finality.p95"]);
        Assert.Equal((double?)summary["throughput"]!["final"], golden.Figures["throughput.final"]);
        // The model may change between releases, but no figure may disappear.
        (await folder.RunAsync("check", "small.yaml", "--figures-within", "100000%", "--no-history")).Exits(ExitCode.Done);
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public async Task A_result_is_compared_with_a_new_run_of_its_scenario(string release)
    {
        using ScenarioFolder folder = Copy(release);
        JsonNode summary = Json(folder, "result/summary.json");
        (await folder.RunAsync("run", "result/scenario.yaml", "--no-history")).Exits(ExitCode.Done);

        CommandOutcome compared = await folder.RunAsync("compare", "result", "results/small", "--json");

        var read = JsonNode.Parse(compared.Exits(ExitCode.Done).Output)!["figures"]!.AsArray()
            .ToDictionary(f => (string)f!["metric"]!, f => (double?)f!["a"]);
        Assert.All(["throughput.committedTps", "finality.p50", "finality.p95", "finality.p99"], metric =>
            Assert.Equal((double)metric.Split('.').Aggregate(summary, (node, name) => node[name]!), read[metric]));
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void A_cost_table_gives_the_costs_that_the_release_resolved_from_it(string release)
    {
        using ScenarioFolder folder = Copy(release);

        ScenarioReading fromTable = ScenarioReader.Read(folder["small.yaml"], [$"costs={folder["costs.yaml"]}"]);

        Assert.True(fromTable.IsValid, string.Join('\n', fromTable.Errors));
        List<string> resolved = CostsIn(File.ReadAllText(folder["with-costs.yaml"]));
        Assert.NotEqual(CostsIn(File.ReadAllText(folder["result/scenario.yaml"])), resolved);
        Assert.Empty(resolved.Except(CostsIn(fromTable.ResolvedYaml)));
    }

    [Theory]
    [InlineData("7cd25d2c", "0.4.0")]
    [InlineData("83907880", "0.3.0")]
    public async Task A_report_says_that_a_cost_table_was_measured_with_another_node(string release, string version)
    {
        using ScenarioFolder folder = Copy(release);

        (await folder.RunAsync("run", "small.yaml", "--set", $"costs={folder["costs.yaml"]}", "--no-history")).Exits(ExitCode.Done);

        JsonArray warnings = Json(folder, "results/small/summary.json")["warnings"]!.AsArray();
        Assert.Contains(warnings, warning => (string?)warning!["code"] == "costs.other-release");
        string report = await File.ReadAllTextAsync(folder["results/small/report.html"]);
        Assert.Contains($"measured with the node of release {version}; signature", report, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(ReleasesWithHistory))]
    public async Task A_history_shows_what_the_release_showed_and_takes_new_results(string release)
    {
        using ScenarioFolder folder = Copy(release);

        AssertIncludes(await HistoryAsync(folder, "list"), Json(folder, "history-list.json"));
        (await folder.RunAsync("run", "small.yaml", "--history", "history.db")).Exits(ExitCode.Done);

        AssertIncludes(await HistoryAsync(folder, "show", "kept"), Json(folder, "history-show.json"));
        Assert.Equal(Json(folder, "history-list.json").AsArray().Count + 1, (await HistoryAsync(folder, "list")).AsArray().Count);
    }

    [Theory]
    [MemberData(nameof(ReleasesWithHistory))]
    public async Task A_capsule_fails_as_it_did(string release)
    {
        using ScenarioFolder folder = Copy(release);
        string violation = File.ReadLines(folder["capsule.yaml"]).First()["# ".Length..];

        CommandOutcome outcome = await folder.RunAsync("run", "capsule.yaml", "--no-history");

        Assert.Contains(violation, outcome.Exits(ExitCode.Violation).Error, StringComparison.Ordinal);
    }

    private static ScenarioFolder Copy(string release)
    {
        var folder = ScenarioFolder.With("small.yaml", File.ReadAllText(RepositoryFolder.PathOf("tests/Releases/small.yaml")));
        string kept = RepositoryFolder.PathOf($"tests/Releases/{release}");
        foreach (string file in Directory.EnumerateFiles(kept, "*", SearchOption.AllDirectories))
        {
            string copy = folder[Path.GetRelativePath(kept, file)];
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
        return folder;
    }

    private static JsonNode Json(ScenarioFolder folder, string file) => JsonNode.Parse(File.ReadAllText(folder[file]))!;

    private static async Task<JsonNode> HistoryAsync(ScenarioFolder folder, params string[] arguments) => JsonNode.Parse(
        (await folder.RunAsync(["history", .. arguments, "--json", "--history", "history.db"])).Exits(ExitCode.Done).Output)!;

    /// <summary>The lines below the key <c>costs</c> of a resolved scenario.</summary>
    private static List<string> CostsIn(string yaml) =>
        [.. yaml.Split('\n').SkipWhile(l => l != "costs:").Skip(1).TakeWhile(l => l.StartsWith(' '))];

    /// <summary>Asserts that a document has all values of another one. It may have more fields.</summary>
    private static void AssertIncludes(JsonNode? actual, JsonNode? expected)
    {
        switch (expected)
        {
            case JsonObject fields:
                Assert.All(fields, field => AssertIncludes(actual?[field.Key], field.Value));
                break;
            case JsonArray items:
                Assert.Equal(items.Count, actual?.AsArray().Count);
                Assert.All(items, (item, i) => AssertIncludes(actual![i], item));
                break;
            default:
                Assert.Equal(expected?.ToJsonString(), actual?.ToJsonString());
                break;
        }
    }
}
