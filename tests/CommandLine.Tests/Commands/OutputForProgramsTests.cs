using System.Text.Json.Nodes;
using System.Xml.Linq;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>What commands write for CI servers and other programs.</summary>
public sealed class OutputForProgramsTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall("thresholds: [ committedTps >= 900, finality.p95 < 1ms ]\n");

    [Fact]
    public async Task A_run_writes_its_thresholds_as_tests()
    {
        (await _folder.RunAsync("run", "small.yaml", "--junit", "reports/run.xml")).Exits(3);

        var document = XDocument.Load(_folder["reports/run.xml"]);
        Assert.Equal(["safety", "committedTps >= 900", "finality.p95 < 1ms"],
            document.Descendants("testcase").Select(t => t.Attribute("name")!.Value));
        Assert.Equal("finality.p95 < 1ms", Assert.Single(document.Descendants("failure")).Parent!.Attribute("name")!.Value);
    }

    [Fact]
    public async Task A_stream_has_a_line_for_each_second_and_the_summary_goes_to_standard_error()
    {
        CommandOutcome outcome = (await _folder.RunAsync("run", "small.yaml", "--stream", "--set", "duration=3s")).Exits(3);

        JsonNode[] seconds = [.. outcome.OutputLines.Select(l => JsonNode.Parse(l)!)];
        Assert.Equal([0, 1, 2], seconds.Take(3).Select(s => (int)s["second"]!));
        Assert.All(seconds.Take(3), s => Assert.InRange((double)s["committedTps"]!, 800, 1_200));
        Assert.Contains("  throughput  ", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_and_compare_write_JSON_and_tests()
    {
        (await _folder.RunAsync("record", "small.yaml", "--json")).Exits(0);
        CommandOutcome check = (await _folder.RunAsync("check", "small.yaml", "--json", "--junit", "check.xml")).Exits(0);
        await _folder.RunAsync("run", "small.yaml");
        await _folder.RunAsync("run", "small.yaml", "--seed", "7", "--out", "other");
        CommandOutcome compare = (await _folder.RunAsync("compare", "results/small", "other/small", "--json", "--junit", "compare.xml",
            "--fail-on", "finality.p95 rises 900%")).Exits(0);

        Assert.True((bool)JsonNode.Parse(check.Output)![0]!["same"]!);
        Assert.Single(XDocument.Load(_folder["check.xml"]).Descendants("testcase"));
        Assert.False((bool)JsonNode.Parse(compare.Output)!["rules"]![0]!["fails"]!);
        Assert.Single(XDocument.Load(_folder["compare.xml"]).Descendants("testcase"));
    }

    [Theory]
    [InlineData("list", "scenarios")]
    [InlineData("validate small.yaml", "0.valid")]
    [InlineData("diverge small.yaml --set-b seed=7", "same")]
    [InlineData("rollout small.yaml", "files")]
    public async Task A_command_prints_its_result_as_JSON(string command, string property)
    {
        CommandOutcome outcome = await _folder.RunAsync([.. command.Split(' '), "--json"]);

        var node = JsonNode.Parse(outcome.Output);
        foreach (string name in property.Split('.'))
            node = int.TryParse(name, out int index) ? node![index] : node![name];
        Assert.NotNull(node);
    }

    [Theory]
    [InlineData("--set", "duration=8760h")]
    [InlineData("--set", "workload.stages[0].rate=30M/s", "--set", "duration=30h")]
    [InlineData("--live", "--in-process", "--set", "duration=20m")]
    public async Task A_run_of_more_than_ten_minutes_needs_a_yes(params string[] arguments)
    {
        CommandOutcome outcome = (await _folder.RunAsync(["run", "small.yaml", .. arguments])).Exits(2);

        Assert.Matches("small.yaml: this run will take about .* on this machine.*add --force", outcome.Error);
        Assert.Equal(["small.yaml"], _folder.Entries);
    }

    [Fact]
    public async Task Paths_in_overrides_start_at_the_current_folder()
    {
        Directory.CreateDirectory(_folder["files"]);
        File.Move(_folder["small.yaml"], _folder["files/small.yaml"]);
        await File.WriteAllTextAsync(_folder["mine.yaml"], "name: mine\nbase: free\n");

        (await _folder.RunAsync("validate", "files/small.yaml", "--set", "costs=mine.yaml")).Exits(0);
    }

    public void Dispose() => _folder.Dispose();
}
