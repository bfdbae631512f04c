using System.Text.Json;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Runs the command <c>capacity</c>.</summary>
public sealed class CapacityCommandTests : IDisposable
{
    private const string Known = """
        schema: aurigraph.sim/1
        name: known
        warmup: 1s
        duration: 4s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 8, memory: 2GB }
            - { role: business, count: 1, cores: 16, memory: 2GB }
        network: lan-25g
        crypto: { scheme: none }
        storage: { engine: memory }
        machine: { uncertainty: 0 }
        costs: { base: free, applyPerTransaction: 200us }
        workload: { stages: [ { rate: 100/s, for: rest } ] }

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("known.yaml", Known);

    [Fact]
    public async Task A_known_knee_is_found_and_written_with_a_complete_report()
    {
        CommandOutcome outcome = await _folder.RunAsync("capacity", "known.yaml", "--seeds", "2", "--out", "study");

        Assert.Equal((0, true), (outcome.ExitCode, outcome.Output.Contains("study/report.html", StringComparison.Ordinal)));
        Assert.All((string[])["capacity.json", "report.html", "report.md", "knees.csv", "ceilings.csv", "probes.csv", "charts/ladder.png"],
            file => Assert.True(new FileInfo(_folder[$"study/{file}"]).Length > 0, file));
        using var document = JsonDocument.Parse(await File.ReadAllTextAsync(_folder["study/capacity.json"]));
        JsonElement scenario = document.RootElement.GetProperty("scenarios")[0];
        JsonElement knee = scenario.GetProperty("kneeTps");
        Assert.Equal("known", scenario.GetProperty("scenario").GetString());
        Assert.InRange(knee.GetProperty("mid").GetDouble(), 4_900, 5_100);
        Assert.InRange(5_000, knee.GetProperty("low").GetDouble(), knee.GetProperty("high").GetDouble());
        Assert.Contains(scenario.GetProperty("ceilings").EnumerateArray(), c => c.GetProperty("resource").GetString() == "apply" &&
            Math.Abs(c.GetProperty("tps").GetDouble() - 5_000) < 5);
        Assert.Equal("estimate scenario=known tps=5000 basis=calculated", outcome.ErrorLines[0]);
        Assert.DoesNotContain(_folder.Entries, e => e.StartsWith(".capacity", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_second_study_of_a_scenario_reuses_the_simulations_of_the_first()
    {
        string[] study = ["capacity", "known.yaml", "--seeds", "1", "--slo", "finality.p50 < 1ms", "--out", "results/study"];
        (await _folder.RunAsync(study)).Exits(3);
        string[] kept = Directory.GetFiles(_folder["results/.jobs"]);

        CommandOutcome second = (await _folder.RunAsync(study)).Exits(3);

        Assert.Contains(second.ErrorLines, line => line.StartsWith("Reused ", StringComparison.Ordinal));
        Assert.Equal(kept.Order(StringComparer.Ordinal), Directory.GetFiles(_folder["results/.jobs"]).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData(" --seeds 5")]
    [InlineData(" --thorough")]
    [Trait("Category", "slow")]
    public async Task The_replay_command_names_seeds_and_method_only_if_the_user_did(string options)
    {
        CommandOutcome outcome = await _folder.RunAsync(["capacity", "known.yaml", "--slo", "finality.p50 < 1ms", "--json", "--quiet",
            .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

        using var document = JsonDocument.Parse(outcome.Exits(3).Output);
        Assert.Equal($"aurigraph-sim capacity known.yaml --slo \"finality.p50 < 1ms\"{options}",
            document.RootElement.GetProperty("replay").GetString());
        Assert.DoesNotContain("estimate", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "slow")]
    public async Task An_interrupted_study_keeps_its_estimates_and_the_earlier_report()
    {
        (await _folder.RunAsync("capacity", "known.yaml", "--slo", "finality.p50 < 1ms", "--out", "study")).Exits(3);
        string earlier = await File.ReadAllTextAsync(_folder["study/capacity.json"]);
        using var process = CommandProcess.Start(_folder.Path, ["capacity", "option-b", "--out", "study"]);
        Assert.True(SpinWait.SpinUntil(() => process.HasSaid("basis=calculated"), TimeSpan.FromMinutes(2)), process.LastSaid);

        await process.SignalAsync("TERM");
        CommandOutcome outcome = (await process.EndAsync()).Exits(ExitCode.Cancelled);

        Assert.Matches("unfinished +Option B: knee near .* estimate, without an interval", outcome.Output);
        Assert.Contains("study/incomplete/report.html", outcome.Output, StringComparison.Ordinal);
        Assert.Equal(earlier, await File.ReadAllTextAsync(_folder["study/capacity.json"]));
        using var document = JsonDocument.Parse(await File.ReadAllTextAsync(_folder["study/incomplete/capacity.json"]));
        Assert.True(document.RootElement.GetProperty("unfinished")[0].GetProperty("estimatedKneeTps").GetDouble() > 0);
    }

    [Requires(Need.Linux)]
    public void A_study_starts_again_with_profile_guided_optimisation()
    {
        using var process = CommandProcess.StartThrough(["env", "-u", "DOTNET_TieredPGO"], _folder.Path, "capacity", "option-b");

        Assert.True(SpinWait.SpinUntil(() => process.HasSaid("basis=calculated"), Stuck.After), process.LastSaid);

        Assert.True(process.HasVariable("DOTNET_TieredPGO=1"));
    }

    [Theory]
    [InlineData("plan small.yaml", true)]
    [InlineData("capacity small.yaml --live", false)]
    [InlineData("run small.yaml", false)]
    public void Short_commands_and_those_that_start_real_nodes_keep_their_runtime(string line, bool startsAgain) =>
        Assert.Equal(startsAgain, StudyRuntime.IsStudy(line.Split(' ')));

    [Theory]
    [InlineData("--seeds 0: a whole number from 1 to 100 was expected", "--seeds", "0")]
    [InlineData("--seeds 101: a whole number from 1 to 100 was expected", "--seeds", "101")]
    [InlineData("--jobs x: a whole number from 1 to 256 was expected", "--jobs", "x")]
    [InlineData("--jobs 257: a whole number from 1 to 256 was expected", "--jobs", "257")]
    [InlineData("`finalty.p95` is not a metric; did you mean `finality.p95`?", "--slo", "finalty.p95 < 200ms")]
    [InlineData("`finality.p95` is a time", "--slo", "finality.p95 < 200MB")]
    [InlineData("METRIC OP VALUE was expected", "--slo", "lost == 0,")]
    [InlineData("`finality.p95 < 0ms` cannot be met", "--slo", "finality.p95 < 0ms")]
    [InlineData("`finality.p95 > 200ms` points the wrong way", "--slo", "finality.p95 > 200ms")]
    [InlineData("`lost == 0` and `lost == 1` exclude each other", "--slo", "lost == 0, lost == 1")]
    public async Task Command_line_errors_are_reported_and_nothing_runs(string message, params string[] arguments)
    {
        CommandOutcome outcome = await _folder.RunAsync(["capacity", "known.yaml", .. arguments]);

        Assert.Equal(2, outcome.ExitCode);
        Assert.Contains(message, outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["known.yaml"], _folder.Entries);
    }

    [Fact]
    public async Task The_report_shows_the_error_of_the_newest_or_the_named_live_result()
    {
        LiveResult("results/newest", "newest");
        LiveResult("elsewhere/named", "named");
        string[] study = ["capacity", "known.yaml", "--seeds", "1", "--slo", "finality.p50 < 1ms", "--no-plan"];

        (await _folder.RunAsync([.. study, "--out", "study"])).Exits(3);
        CommandOutcome named = (await _folder.RunAsync([.. study, "--json", "--measured", "elsewhere/named"])).Exits(3);

        Assert.Contains("Live run of newest", await File.ReadAllTextAsync(_folder["study/report.md"]), StringComparison.Ordinal);
        using var document = JsonDocument.Parse(named.Output);
        JsonElement live = document.RootElement.GetProperty("liveComparison");
        Assert.Equal("named", live.GetProperty("scenario").GetString());
        Assert.Equal(-50, live.GetProperty("figures")[0].GetProperty("errorPercent").GetDouble(), 1e-9);
    }

    [Fact]
    public async Task A_named_result_without_a_comparison_is_rejected_before_anything_is_simulated()
    {
        CommandOutcome outcome = (await _folder.RunAsync("capacity", "known.yaml", "--measured", "missing")).Exits(ExitCode.Usage);

        Assert.Contains("--measured: missing: there is no such file or folder", outcome.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["results/capacity"]));
    }

    [Fact]
    public async Task Missing_the_service_level_when_idle_is_a_result()
    {
        CommandOutcome outcome = await _folder.RunAsync("capacity", "known.yaml", "--seeds", "1", "--slo", "finality.p50 < 1ms", "--json");

        Assert.Equal(3, outcome.ExitCode);
        using var document = JsonDocument.Parse(outcome.Output);
        Assert.Equal(JsonValueKind.Null, document.RootElement.GetProperty("scenarios")[0].GetProperty("kneeTps").ValueKind);
        Assert.Contains("finality.p50 < 1ms fails", document.RootElement.GetProperty("scenarios")[0].GetProperty("remark").GetString(),
            StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "slow")]
    public async Task The_default_service_level_is_relaxed_with_a_reason_when_network_latency_exceeds_it()
    {
        string[] far = ["capacity", "known.yaml", "--seeds", "1", "--set", "network.default.latency=60ms", "--set",
            "consensus={ electionTimeout: 1s, heartbeat: 100ms }", "--set", "network.window=64MB", "--json"];

        using var unstated = JsonDocument.Parse((await _folder.RunAsync(far)).Exits(0).Output);

        string level = unstated.RootElement.GetProperty("serviceLevel").GetString()!;
        Assert.Matches("^finality.p95 < (4|5)[0-9]0ms, lost == 0$", level);
        Assert.Contains("known already takes 2", unstated.RootElement.GetProperty("serviceLevelReason").GetString(),
            StringComparison.Ordinal);
        Assert.Contains($"--slo \"{level}\"", unstated.RootElement.GetProperty("replay").GetString(), StringComparison.Ordinal);
        Assert.InRange(unstated.RootElement.GetProperty("scenarios")[0].GetProperty("kneeTps").GetProperty("mid").GetDouble(), 4_850,
            5_150);

        using var stated = JsonDocument.Parse((await _folder.RunAsync([.. far, "--slo", "finality.p95 < 200ms"])).Exits(3).Output);

        Assert.Equal("finality.p95 < 200ms", stated.RootElement.GetProperty("serviceLevel").GetString());
        Assert.Equal("missesWhenIdle", stated.RootElement.GetProperty("scenarios")[0].GetProperty("outcome").GetString());
    }

    [Fact]
    public async Task A_folder_that_cannot_be_written_is_reported_in_a_sentence_before_the_study()
    {
        CommandOutcome outcome = (await _folder.RunAsync("capacity", "known.yaml", "--out", "known.yaml/study")).Exits(2);

        Assert.EndsWith("or choose another folder with --out.", Assert.Single(outcome.ErrorLines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_scenarios_with_the_same_name_are_rejected()
    {
        await File.WriteAllTextAsync(_folder["other.yaml"], Known);

        CommandOutcome outcome = await _folder.RunAsync("capacity", "known.yaml", "other.yaml");

        Assert.Equal(2, outcome.ExitCode);
        Assert.Contains("have the same name, known", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Scenarios_with_closed_clients_are_rejected()
    {
        CommandOutcome outcome = await _folder.RunAsync("capacity", "known.yaml", "--set",
            "workload.arrival={closed: {clients: 10, think: 1ms}}");

        Assert.Equal(2, outcome.ExitCode);
        Assert.Contains("no rate to search", outcome.Error, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private void LiveResult(string name, string scenario)
    {
        Directory.CreateDirectory(_folder[name]);
        File.WriteAllText(_folder[name + "/summary.json"], $$"""
            { "schema": "aurigraph.sim/summary/1", "scenario": "{{scenario}}", "mode": "live", "throughput": {}, "finality": {},
                "bottleneck": {}, "nodes": [], "containers": [],
              "projection": [ { "metric": "finality.p50", "projected": 20, "low": null, "high": null, "measured": 40,
                  "errorPercent": -50 } ] }
            """);
    }
}
