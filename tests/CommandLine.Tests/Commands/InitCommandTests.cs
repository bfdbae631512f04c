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
