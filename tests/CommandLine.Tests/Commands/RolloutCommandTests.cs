using System.Runtime.Versioning;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class RolloutCommandTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_rollout_into_the_folder_of_another_gets_a_warning()
    {
        CommandOutcome first = (await _folder.RunAsync("rollout", "small.yaml", "--out", "out")).Exits(0);
        CommandOutcome second = (await _folder.RunAsync("rollout", "small.yaml", "--out", "out/small-rollout", "--json")).Exits(0);

        Assert.DoesNotContain("second rollout", first.Output + first.Error, StringComparison.Ordinal);
        Assert.Contains("This is a second rollout inside", second.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rollout_writes_every_listed_file_and_replaces_an_older_one()
    {
        (await _folder.RunAsync("rollout", "small.yaml", "--out", "out")).Exits(0);
        await File.WriteAllTextAsync(_folder["out/small-rollout/old.txt"], "old");
        string secret = await File.ReadAllTextAsync(_folder["out/small-rollout/cluster.secret"]);
        CommandOutcome outcome =
            (await _folder.RunAsync("rollout", "small.yaml", "--out", "out", "--set", "deployment.containers[0].memory=2GB")).Exits(0);

        Assert.Contains("small: 4 nodes in 4 containers, 15 files", outcome.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("out/small-rollout/old.txt", _folder.Entries);
        Assert.Contains("memory: 2000000000b", await File.ReadAllTextAsync(_folder["out/small-rollout/docker-compose.yml"]),
            StringComparison.Ordinal);
        foreach (string file in (string[])["Dockerfile", "README.md", "probe.sh", "scenario.yaml", "aurigraph-rollout.json",
            "prometheus/prometheus.yml", "grafana/dashboards/aurigraph.json", "haproxy/haproxy.cfg"])
            Assert.Contains($"out/small-rollout/{file}", _folder.Entries);
        Assert.Equal(secret, await File.ReadAllTextAsync(_folder["out/small-rollout/cluster.secret"]));
        if (!OperatingSystem.IsWindows())
        {
            foreach (string file in (string[])["cluster.secret", ".env"])
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_folder[$"out/small-rollout/{file}"]));
        }
    }

    [Fact]
    public async Task The_scenario_that_is_kept_when_nodes_are_dropped_brings_back_the_same_secured_network()
    {
        string[] Files() => [.. ((string[])["scenario.yaml", "docker-compose.yml", "token", "authority.pem"])
            .Select(file => File.ReadAllText(_folder[$"results/small-rollout/{file}"]))];
        (await _folder.RunAsync("rollout", "small.yaml", "--secure", "--set", "deployment.containers[0].count=5")).Exits(0);
        string[] before = Files();

        string said = (await _folder.RunAsync("rollout", "small.yaml", "--json")).Exits(0).Output;
        (await _folder.RunAsync("rollout", "results/small-rollout-replaced-1.yaml")).Exits(0);

        Assert.Contains("drops 2 nodes: validator-4, validator-5.", said, StringComparison.Ordinal);
        Assert.Equal(before, Files());
    }

    [Fact]
    public async Task The_folder_of_a_host_has_the_secret_for_its_owner_only()
    {
        await File.WriteAllTextAsync(_folder["two.yaml"], """
            schema: aurigraph.sim/1
            name: two
            deployment:
              hosts: [ { id: a, cores: 4, memory: 8GB, address: 127.0.0.2 }, { id: b, cores: 4, memory: 8GB, address: 127.0.0.3 } ]
              containers: [ { role: validator, cores: 1, memory: 1GB, host: a }, { role: business, cores: 1, memory: 1GB, host: b } ]
            workload: { stages: [ { rate: 100/s, for: rest } ] }
            """);

        Assert.Contains("The files of each host are in", (await _folder.RunAsync("rollout", "two.yaml")).Exits(0).Output,
            StringComparison.Ordinal);
        string secret = (await File.ReadAllTextAsync(_folder["results/two-rollout/cluster.secret"])).Trim();
        foreach (string file in (string[])["a/cluster.secret", "a/.env", "b/cluster.secret", "b/.env"])
        {
            string path = _folder[$"results/two-rollout/hosts/{file}"];
            Assert.Contains(secret, await File.ReadAllTextAsync(path), StringComparison.Ordinal);
            if (!OperatingSystem.IsWindows())
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
        }
    }

    [Fact]
    public async Task Passwords_are_for_their_owner_only_and_are_kept_and_what_is_left_out_is_named()
    {
        await File.WriteAllTextAsync(_folder["one.yaml"], """
            schema: aurigraph.sim/1
            name: one
            deployment:
              hosts: [ { id: a, cores: 8, memory: 8GB, disk: { size: 100GB } } ]
              infrastructure: [ { name: redis, host: a } ]
              containers: [ { role: validator, cores: 1, memory: 1GB, host: a }, { role: business, cores: 1, memory: 1GB, host: a } ]
            workload: { stages: [ { rate: 100/s, for: rest } ] }
            """);
        string path = _folder["results/one-rollout/redis.password"];
        (await _folder.RunAsync("rollout", "one.yaml")).Exits(0);
        string password = (await File.ReadAllTextAsync(path)).Trim();

        string said = (await _folder.RunAsync("rollout", "one.yaml")).Exits(0).Output;

        Assert.Equal(password + "\n", await File.ReadAllTextAsync(path));
        Assert.DoesNotContain(password, said, StringComparison.Ordinal);
        Assert.Contains("warning: disk.size is not enforced: the nodes of host a", said, StringComparison.Ordinal);
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
    }

    [Fact]
    public async Task A_rollout_beyond_loopback_is_closed_unless_a_key_opens_it_and_then_says_first_what_strangers_can_do()
    {
        const string Spend = "Whoever reaches a node can read the ledger and submit transactions";
        await File.WriteAllTextAsync(_folder["open.yaml"], """
            schema: aurigraph.sim/1
            name: open
            deployment:
              hosts: [ { id: a, cores: 4, memory: 8GB, address: 192.0.2.4 } ]
              containers: [ { role: validator, cores: 1, memory: 1GB, host: a }, { role: business, cores: 1, memory: 1GB, host: a } ]
            workload: { stages: [ { rate: 100/s, for: rest } ] }
            """);
        string guide = _folder["results/open-rollout/README.md"];

        string open = (await _folder.RunAsync("rollout", "open.yaml", "--set", "live.access=open")).Exits(0).Output;
        Assert.StartsWith($"warning: {Spend}", open, StringComparison.Ordinal);
        Assert.StartsWith($"**Warning.** {Spend}", (await File.ReadAllLinesAsync(guide))[2], StringComparison.Ordinal);
        Assert.Contains(Spend, (await _folder.RunAsync("rollout", "open.yaml", "--json")).Exits(0).Output, StringComparison.Ordinal);

        Directory.Delete(_folder["results/open-rollout"], recursive: true);
        string said = (await _folder.RunAsync("rollout", "open.yaml")).Exits(0).Output + await File.ReadAllTextAsync(guide);

        Assert.DoesNotContain("warning", said, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("Clients connect to https://192.0.2.4:7500", said, StringComparison.Ordinal);
        Assert.All((string[])["token", "accounts.secret"], file =>
            Assert.DoesNotContain(File.ReadAllText(_folder[$"results/open-rollout/{file}"]).Trim(), said, StringComparison.Ordinal));
    }

    [Requires(Need.Linux)]
    [SupportedOSPlatform("linux")]
    public async Task Under_a_strict_umask_containers_can_read_their_files_and_secrets_stay_with_their_owner()
    {
        using var process =
            CommandProcess.StartThrough(["sh", "-c", "umask 027; exec \"$0\" \"$@\""], _folder["."], "rollout", "small.yaml", "--secure");
        (await process.EndAsync()).Exits(0);

        ILookup<UnixFileMode, string> files = Directory.GetFiles(_folder["results/small-rollout"], "*", SearchOption.AllDirectories)
            .ToLookup(file => File.GetUnixFileMode(file), file => Path.GetFileName(file));
        const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        Assert.Equal([Owner, Owner | UnixFileMode.GroupRead | UnixFileMode.OtherRead], files.Select(mode => mode.Key).Order());
        Assert.Equal([".env", "authority.key", "authority.pem", "cluster.secret", "nodes.pem", "nodes.pem.key", "token"],
            files[Owner].Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_folder_that_is_not_a_rollout_is_not_replaced()
    {
        Directory.CreateDirectory(_folder["results/small-rollout"]);
        await File.WriteAllTextAsync(_folder["results/small-rollout/docker-compose.yml"], "mine");

        Assert.Contains("it is not the result of a rollout and would be lost",
            (await _folder.RunAsync("rollout", "small.yaml")).Exits(ExitCode.Usage).Error, StringComparison.Ordinal);
        Assert.Equal("mine", await File.ReadAllTextAsync(_folder["results/small-rollout/docker-compose.yml"]));
    }

    [Fact]
    public async Task An_invalid_scenario_exits_2_with_the_position_and_writes_nothing()
    {
        await File.WriteAllTextAsync(_folder["small.yaml"],
            ScenarioFolder.Small.Replace("batching:", "batchng:", StringComparison.Ordinal));

        Assert.Contains("small.yaml:11:1: batchng", (await _folder.RunAsync("rollout", "small.yaml")).Exits(ExitCode.Usage).Error,
            StringComparison.Ordinal);
        Assert.Equal(["small.yaml"], _folder.Entries);
    }
}
