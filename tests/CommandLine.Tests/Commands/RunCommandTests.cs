using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class RunCommandTests(RunCommandTests.OneRun one) : IClassFixture<RunCommandTests.OneRun>
{
    /// <summary>A run shared by several tests.</summary>
    public sealed class OneRun : IAsyncLifetime
    {
        internal ScenarioFolder Folder { get; } = ScenarioFolder.WithSmall("thresholds: [ committedTps >= 900, finality.p95 < 100ms ]\n");

        internal CommandOutcome Outcome { get; private set; } = null!;

        public async Task InitializeAsync() => Outcome = await Folder.RunAsync("run", "small.yaml");

        public Task DisposeAsync()
        {
            Folder.Dispose();
            return Task.CompletedTask;
        }
    }

    [Fact]
    public void A_run_that_meets_its_thresholds_exits_0_and_writes_every_documented_file()
    {
        one.Outcome.Exits(0);

        string[] charts = ["finality", "leaders", "map", "memory", "resources", "throughput", "utilisation"];
        Assert.Equal(
            ((string[])
            [
                "results", "results/small", "results/small/charts", "results/small/elections.csv", "results/small/finality.csv",
                "results/small/nodes.csv", "results/history.db",
                "results/small/report.html", "results/small/resources.csv", "results/small/scenario.yaml", "results/small/summary.json",
                "results/small/timeline.csv", "small.yaml",
                .. charts.SelectMany(c => (string[])[$"results/small/charts/{c}.png", $"results/small/charts/{c}.svg"]),
            ]).Order(StringComparer.Ordinal),
            one.Folder.Entries);
        Assert.All(one.Folder.Entries.Select(e => new FileInfo(one.Folder[e])).Where(f => f.Exists),
            f => Assert.True(f.Length > 0, f.Name));
    }

    [Fact]
    public void A_run_prints_a_first_screen_with_throughput_finality_memory_and_the_report()
    {
        Assert.Equal(["throughput", "finality", "memory", "bottleneck", "thresholds", "report"],
            one.Outcome.OutputLines.Skip(1).Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[0]));
        Assert.Contains("both thresholds hold", one.Outcome.Output, StringComparison.Ordinal);
        Assert.Contains(Path.Combine("results", "small", "report.html"), one.Outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Details_add_the_speed_and_the_trace_and_rate_replaces_the_load()
    {
        using var folder = ScenarioFolder.WithSmall();

        CommandOutcome outcome =
            await folder.RunAsync("run", "small.yaml", "--details", "--rate", "0.3K", "--set", "workload.arrival=constant");

        Assert.Matches(@"virtual seconds per second; [0-9.]+[KM]? events/s, [1-9][0-9,]* events per committed batch; "
            + "peak memory [1-9][0-9,]* MB; trace [0-9a-f]{16}", outcome.Exits(0).Output);
        Assert.Contains("of 300 offered", outcome.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Did you mean `--rate` instead of `--tps`?", "--tps", "5000")]
    [InlineData("the option `--rate 50K`", "--set", "workload.rate=50K")]
    [InlineData("--rate fast: a number of transactions per second", "--rate", "fast")]
    [InlineData("--rate 0: a number of transactions per second", "--rate", "0")]
    public async Task A_load_that_is_given_wrongly_is_refused_with_a_pointer_to_rate(string error, string option, string value) =>
        Assert.Contains(error, (await one.Folder.RunAsync("run", "small.yaml", option, value)).Exits(2).Error, StringComparison.Ordinal);

    [Fact]
    public async Task The_resolved_scenario_of_a_run_is_a_valid_scenario()
    {
        CommandOutcome outcome = await one.Folder.RunAsync("validate", "results/small/scenario.yaml");

        Assert.Contains("valid; small, 4 nodes in 4 containers", outcome.Exits(0).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_process_gives_the_same_trace_and_prints_only_the_summary_with_JSON()
    {
        using var folder = ScenarioFolder.WithSmall("thresholds: [ committedTps >= 900, finality.p95 < 100ms ]\n");
        CommandOutcome outcome = (await folder.RunAsProcessAsync("run", "small.yaml", "--json", "--out", "elsewhere")).Exits(0);

        Assert.Equal(File.ReadAllText(folder["elsewhere/small/summary.json"]), outcome.Output);
        Assert.Equal(TraceHash(File.ReadAllText(one.Folder["results/small/summary.json"])), TraceHash(outcome.Output));
    }

    [Fact]
    public async Task Another_seed_gives_another_trace()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = (await folder.RunAsync("run", "small.yaml", "--json", "--seed", "43")).Exits(0);

        Assert.Equal(43, JsonDocument.Parse(outcome.Output).RootElement.GetProperty("seed").GetInt32());
        Assert.NotEqual(TraceHash(File.ReadAllText(one.Folder["results/small/summary.json"])), TraceHash(outcome.Output));
        Assert.Contains("seed: 43\n", File.ReadAllText(folder["results/small/scenario.yaml"]), StringComparison.Ordinal);
    }

    [Requires(Need.SwitchableFusedMultiply)]
    public async Task A_processor_without_fused_multiply_add_gives_the_same_trace()
    {
        using var folder = ScenarioFolder.WithSmall();
        using var process = CommandProcess.Start(folder.Path, ["run", "small.yaml", "--json"],
            ("GLIBC_TUNABLES", "glibc.cpu.hwcaps=-FMA,-AVX2"), ("DOTNET_EnableFMA", "0"), ("DOTNET_EnableAVX2", "0"));
        CommandOutcome outcome = (await process.EndAsync()).Exits(0);

        Assert.Equal(TraceHash(File.ReadAllText(one.Folder["results/small/summary.json"])), TraceHash(outcome.Output));
    }

    [Fact]
    public async Task Failed_and_undecided_thresholds_exit_3_after_the_results_are_written()
    {
        using var folder =
            ScenarioFolder.WithSmall("thresholds: [ committedTps >= 900, finality.p95 < 1ms, electionsPerHour < 1 ]\n");
        CommandOutcome outcome = (await folder.RunAsync("run", "small.yaml", "--set", "batching.maxDelay=20ms")).Exits(3);

        Assert.Contains("1 of 3 thresholds hold", outcome.Output, StringComparison.Ordinal);
        Assert.Matches("undecided: electionsPerHour < 1, measured .*virtual", outcome.Output);
        Assert.Contains("fails: finality.p95 < 1ms, measured ", outcome.Output, StringComparison.Ordinal);
        Assert.True(File.Exists(folder["results/small/summary.json"]));
        Assert.Contains("maxDelay: 20ms", File.ReadAllText(folder["results/small/scenario.yaml"]), StringComparison.Ordinal);
    }

    [Requires(Need.Signals)]
    public async Task A_report_that_cannot_be_written_after_the_run_does_not_cost_its_figures()
    {
        using var folder = ScenarioFolder.WithSmall();
        using var process = CommandProcess.StartWithShortFiles(folder.Path, "run", "small.yaml");
        CommandOutcome outcome = await process.EndAsync();

        Assert.NotEqual(0, outcome.ExitCode);
        Assert.Contains("  throughput  ", outcome.Output, StringComparison.Ordinal);
        Assert.Equal(["results", "small.yaml"], folder.Entries);
    }

    [Fact]
    public async Task An_output_folder_that_is_a_file_exits_2_before_anything_runs()
    {
        using var folder = ScenarioFolder.WithSmall();
        CommandOutcome outcome = (await folder.RunAsync("run", "small.yaml", "--out", "small.yaml")).Exits(2);

        Assert.Contains("The report cannot be written to ", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("--out", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(outcome.Output);
        Assert.Equal(["small.yaml"], folder.Entries);
    }

    [Fact]
    public async Task A_file_in_place_of_the_result_folder_exits_2_and_is_kept()
    {
        using var folder = ScenarioFolder.WithSmall();
        Directory.CreateDirectory(folder["results"]);
        File.WriteAllText(folder["results/small"], "mine");
        CommandOutcome outcome = (await folder.RunAsync("run", "small.yaml")).Exits(2);

        Assert.Contains("is a file, not a folder", outcome.Error, StringComparison.Ordinal);
        Assert.Equal("mine", File.ReadAllText(folder["results/small"]));
        Assert.Equal(["results", "results/small", "small.yaml"], folder.Entries);
    }

    private static string TraceHash(string summary) => JsonDocument.Parse(summary).RootElement.GetProperty("traceHash").GetString()!;
}
