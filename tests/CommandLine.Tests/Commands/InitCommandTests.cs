using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class InitCommandTests : IDisposable
{
    private readonly ScenarioFolder _folder = new();

    [Fact]
    public async Task A_new_scenario_runs_and_holds_its_thresholds()
    {
        CommandOutcome written =
            (await _folder.RunAsync("init", "mine.yaml", "--validators", "3", "--cores", "4", "--rate", "500")).Exits(0);

        Assert.Contains("aurigraph-sim run mine.yaml", written.Output, StringComparison.Ordinal);
        Assert.Contains("# Find its limit:", await File.ReadAllTextAsync(_folder["mine.yaml"]), StringComparison.Ordinal);
        (await _folder.RunAsync("run", "mine.yaml", "--set", "duration=2s")).Exits(0);
    }

    [Theory]
    [InlineData("records: { changes: 1, size: 1KB }", "--size", "1KB")]
    [InlineData("records: { existing: 30000000 }", "--values", "30M")]
    [InlineData("size: 128B, cpu: 20us, writes: 0", "--size", "1KB", "--transaction-size", "128B", "--contract", "20us")]
    [InlineData("changes: 1, size: 40KB", "--size", "40KB", "--signatures", "ml-dsa-87")]
    [InlineData("transactionSize: 40KB", "--transaction-size", "40KB", "--signatures", "ml-dsa-87", "--clients", "http")]
    [InlineData("finality.p99 < 50ms", "--finality", "p99 50ms")]
    [InlineData("finality.p999 < 50ms", "--finality", "p99.9 < 50 ms")]
    [InlineData("finality.p95 < 50ms", "--finality", "50 ms")]
    public async Task An_ordinary_service_can_be_described(string written, params string[] arguments)
    {
        (await _folder.RunAsync(["init", .. arguments])).Exits(0);

        Assert.Contains(written, await File.ReadAllTextAsync(_folder["scenario.yaml"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_hardware_it_ends_with_a_plan_and_does_not_warn_of_its_own_containers()
    {
        CommandOutcome outcome = (await _folder.RunAsync("init", "big.yaml", "--rate", "500K", "--zones", "3", "--values", "30M")).Exits(0);

        Assert.Equal("  aurigraph-sim plan big.yaml --machines aws --survive zone --out designs", outcome.OutputLines[^1]);
        Assert.Single(outcome.OutputLines, line => line.Contains("aurigraph-sim", StringComparison.Ordinal));
        Assert.Contains("An account holds only a balance of 8 bytes.", outcome.OutputLines);
        Assert.DoesNotContain("warning", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Its_next_command_orders_machines_for_a_service_with_values_in_three_zones()
    {
        CommandOutcome written =
            (await _folder.RunAsync("init", "--rate", "12K", "--values", "30M", "--zones", "3", "--finality", "p99 50ms")).Exits(0);
        string[] next = written.OutputLines[^1].Trim().Split(' ')[1..];

        CommandOutcome ordered = (await _folder.RunAsync([.. next, "--no-verify"])).Exits(0);

        Assert.StartsWith("For 12,000 TPS that survive the loss of a zone, order 3 ", ordered.Output, StringComparison.Ordinal);
        Assert.Contains("the load creates no records", ordered.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_hardware_it_warns_of_too_few_cores_and_ends_with_a_run()
    {
        CommandOutcome outcome = (await _folder.RunAsync("init", "big.yaml", "--rate", "500K", "--cores", "1")).Exits(0);

        Assert.Contains("warning crypto.more-than-cores", outcome.Output, StringComparison.Ordinal);
        Assert.Equal("  aurigraph-sim run big.yaml", outcome.OutputLines[^1]);
    }

    [Fact]
    public async Task A_compose_file_gives_the_containers()
    {
        await File.WriteAllTextAsync(_folder["compose.yml"],
            "services: { validator: { image: x, cpus: 2, mem_limit: 1g, deploy: { replicas: 5 } } }");

        (await _folder.RunAsync("init", "--compose", "compose.yml")).Exits(0);

        Assert.Contains("count: 5, cores: 2, memory: 1GiB", await File.ReadAllTextAsync(_folder["scenario.yaml"]),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Compose_files_are_merged_and_the_other_options_win()
    {
        await File.WriteAllTextAsync(_folder["a.yml"], "services: { validator: { image: x, cpus: 2, mem_limit: 1g, profiles: [big] } }");
        await File.WriteAllTextAsync(_folder["b.yml"], "services: { validator: { scale: 5 } }");

        (await _folder.RunAsync("init", "--compose", "a.yml", "--compose", "b.yml", "--profile", "big", "--cores", "8", "mine.yaml"))
            .Exits(0);

        Assert.Contains("count: 5, cores: 8, memory: 1GiB", await File.ReadAllTextAsync(_folder["mine.yaml"]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("32", "memory: 32GB")]
    [InlineData("32GB", "memory: 32GB")]
    [InlineData("512 MB", "memory: 512MB")]
    [InlineData("4GiB", "memory: 4GiB")]
    public async Task Memory_may_have_a_unit(string memory, string written)
    {
        (await _folder.RunAsync("init", "--memory", memory)).Exits(0);

        Assert.Contains(written, await File.ReadAllTextAsync(_folder["scenario.yaml"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_existing_file_is_kept()
    {
        await File.WriteAllTextAsync(_folder["scenario.yaml"], "mine");

        CommandOutcome outcome = (await _folder.RunAsync("init")).Exits(2);

        Assert.Contains("scenario.yaml exists; name another file", outcome.Error, StringComparison.Ordinal);
        Assert.Equal("mine", await File.ReadAllTextAsync(_folder["scenario.yaml"]));
    }

    [Theory]
    [InlineData("--validators 0: a whole number above 0, up to 1000, was expected.", "--validators", "0")]
    [InlineData("--cores x: a number above 0, up to 4096, was expected.", "--cores", "x")]
    [InlineData("--size 500: a size with its unit, from 1B to 40KB, was expected.", "--size", "500")]
    [InlineData("--transaction-size 8B: a size with its unit, from 128B to 40KB, was expected.", "--transaction-size", "8B")]
    [InlineData("a percentile (p50, p90, p95, p99, p999) and a time", "--finality", "p98 50ms")]
    [InlineData("a percentile (p50, p90, p95, p99, p999) and a time", "--finality", "p99")]
    [InlineData("--values does not go with --compose", "--values", "1M", "--compose", "gone.yml")]
    [InlineData("gone.yml: there is no such file", "--compose", "gone.yml")]
    [InlineData("add --compose", "--profile", "big")]
    [InlineData("lan-11g", "--network", "lan-11g")]
    public async Task A_wrong_option_writes_nothing(string message, params string[] arguments)
    {
        CommandOutcome outcome = (await _folder.RunAsync(["init", .. arguments])).Exits(2);

        Assert.Contains(message, outcome.Error, StringComparison.Ordinal);
        Assert.Empty(_folder.Entries);
    }

    public void Dispose() => _folder.Dispose();
}
