using Aurigraph.Experiment;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Tests.Services;

public sealed class ServicePlanTests
{
    private readonly SampleRollout _rollout = SampleRollout.Read(WithServers.Text);

    [Theory]
    [InlineData("", "postgres", "redis", "jaeger")]
    [InlineData("hosts/a/", "127.0.0.3", "127.0.0.4", "127.0.0.3")]
    public void The_scenario_names_the_servers_that_the_rollout_starts(string folder, string postgres, string redis, string jaeger) =>
        Assert.Equal(new LiveServices
        {
            Postgres = new(new(postgres, 7506), "aurigraph", "aurigraph", "postgres.password", NodeId.None),
            Redis = new(new(redis, 7507), "redis.password"),
            Jaeger = new(jaeger, 4318),
            GrpcPort = 9100,
        }, Settings(_rollout, folder));

    [Theory]
    [InlineData("postgres", "b", "0.5", "50", 400_000_000)]
    [InlineData("jaeger", "b", "1", "100", 300_000_000)]
    [InlineData("redis", "c", "0.25", "25", 40_000_000)]
    public void A_server_runs_on_the_host_and_within_the_limits_of_its_reservation(
        string name, string host, string cores, string percent, long memory)
    {
        foreach (string file in (string[])["docker-compose.yml", $"hosts/{host}/docker-compose.yml"])
        {
            YamlNode limits = _rollout.Yaml(file).At("services", name, "deploy", "resources", "limits");
            Assert.Equal((cores, $"{memory}b"), (limits.Text("cpus"), limits.Text("memory")));
        }
        string unit = Assert.Single(_rollout.Files.Keys, f => f.EndsWith($"-{name}.service", StringComparison.Ordinal));
        Assert.Equal($"hosts/{host}/systemd/aurigraph-full-{name}.service", unit);
        Assert.Contains($"CPUQuota={percent}%\nMemoryMax={memory}\n", _rollout.Files[unit], StringComparison.Ordinal);
        Assert.Contains($"aurigraph-full-{name}.service", _rollout.Files[$"hosts/{host}/stop.sh"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("postgres", "b")]
    [InlineData("redis", "a c")]
    public void A_password_is_only_in_secret_files_and_only_on_the_hosts_that_need_it(string name, string hosts)
    {
        string[] folders = ["", .. hosts.Split(' ').Select(h => $"hosts/{h}/")];

        Assert.Equal(folders.SelectMany(f => (string[])[$"{f}.env", $"{f}{name}.password"]).Order(StringComparer.Ordinal), _rollout.Files
            .Where(f => f.Value.Contains(SampleRollout.Passwords[name], StringComparison.Ordinal)).Select(f => f.Key)
            .Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("business-container-2", "a", "redis")]
    [InlineData("slim-container-2", "b", "postgres")]
    public void The_nodes_that_use_a_server_get_its_password(string container, string host, string name)
    {
        foreach (string file in (string[])["docker-compose.yml", $"hosts/{host}/docker-compose.yml"])
        {
            YamlNode service = _rollout.Yaml(file).At("services", container);
            Assert.Equal(["cluster", name], service.List("secrets"));
            Assert.Contains($"live.{name}.password=/run/secrets/{name}", service.List("command"));
        }
        string unit = _rollout.Files[$"hosts/{host}/systemd/aurigraph-full-{container}.service"];
        Assert.Contains($"--set live.{name}.password=${{CREDENTIALS_DIRECTORY}}/{name}.password ", unit, StringComparison.Ordinal);
        Assert.Contains($"LoadCredential={name}.password:/etc/aurigraph/full/{host}/{name}.password\n", unit, StringComparison.Ordinal);
    }

    [Fact]
    public void The_options_of_a_container_change_only_the_path_of_the_password()
    {
        IReadOnlyList<string> command = _rollout.Yaml("docker-compose.yml").List("services", "slim-container-2", "command");
        using var written = new WrittenRollout(WithServers.Text);

        ScenarioReading reading = ScenarioReader.Read(written["scenario.yaml"], [.. command.Where(word => word.Contains('='))]);

        Assert.Equal(
            Settings(_rollout, "").Postgres! with { PasswordFile = "/run/secrets/postgres" }, reading.Experiment?.Live.Services.Postgres);
    }

    [Fact]
    public void Servers_are_published_on_loopback_and_no_node_waits_for_them()
    {
        YamlNode services = _rollout.Yaml("docker-compose.yml").At("services");

        Assert.All(services.Keys().SelectMany(s => services.List(s, "ports")),
            p => Assert.StartsWith("127.0.0.1:", p, StringComparison.Ordinal));
        Assert.All(_rollout.Files.Values, text => Assert.DoesNotMatch("depends_on|Requires=|(After|Wants)=.*aurigraph", text));
        Assert.Contains("Whoever reaches that address can send spans to Jaeger", _rollout.Files["README.md"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "0.0.0.0", "0.0.0.0")]
    [InlineData("hosts/b/", "127.0.0.3", "127.0.0.1")]
    public void Jaeger_2_gets_a_file_with_its_addresses_and_a_number_of_traces_that_fits_its_memory(
        string folder, string spans, string pages)
    {
        YamlNode settings = _rollout.Yaml(folder + "jaeger.yaml");
        YamlNode service = _rollout.Yaml(folder + "docker-compose.yml").At("services", "jaeger");

        Assert.Equal($"{spans}:4318", settings.Text("receivers", "otlp", "protocols", "http", "endpoint"));
        Assert.Equal($"{pages}:16686", settings.Text("extensions", "jaeger_query", "http", "endpoint"));
        Assert.Equal("3000", settings.Text("extensions", "jaeger_storage", "backends", "latest", "memory", "max_traces"));
        Assert.StartsWith("jaegertracing/jaeger:2.", service.Text("image"), StringComparison.Ordinal);
        Assert.Equal(["--config", "/etc/aurigraph/jaeger.yaml"], service.List("command"));
        Assert.Equal(["./jaeger.yaml:/etc/aurigraph/jaeger.yaml:ro"], service.List("volumes"));
    }

    [Fact]
    public void The_shared_memory_of_PostgreSQL_follows_its_reservation_and_Grafana_downloads_nothing()
    {
        YamlNode services = _rollout.Yaml("docker-compose.yml").At("services");

        Assert.Equal("400000000", services.Text("postgres", "shm_size"));
        Assert.Equal("true", services.Text("grafana", "environment", "GF_PLUGINS_PREINSTALL_DISABLED"));
        Assert.Equal("false", services.Text("grafana", "environment", "GF_ANALYTICS_CHECK_FOR_UPDATES"));
        Assert.Equal("false", services.Text("grafana", "environment", "GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES"));
    }

    [Fact]
    public void Servers_without_a_reservation_are_kept_and_not_started()
    {
        var rollout = SampleRollout.Read(WithServers.Own("postgres: { at: 'db.example.org:5432', database: 'a \"b\" $c', user: u, " +
            "node: slim-2 }, redis: { at: '[2001:db8::1]:6379', password: mine.txt }, jaeger: { at: '192.0.2.1:4318' }"));
        LiveServices stated = rollout.Experiment.Live.Services;

        foreach (string folder in (string[])["", "hosts/a/"])
        {
            Assert.Equal(stated with { Redis = stated.Redis! with { PasswordFile = "own-redis.password" } }, Settings(rollout, folder));
            Assert.Empty(rollout.Yaml(folder + "docker-compose.yml").At("services").Keys().Intersect(["postgres", "redis", "jaeger"]));
            Assert.Equal(SampleRollout.Passwords["redis"] + "\n", rollout.Files[folder + "own-redis.password"]);
        }
        Assert.Empty(RolloutWarnings.Of(rollout.Experiment));
    }

    [Fact]
    public void Without_a_node_that_can_export_the_scenario_names_no_database()
    {
        var rollout = SampleRollout.Read(WithServers.With("1GB, host: b }", "1GB, host: b, follow: headers }"));

        Assert.Null(Settings(rollout, "").Postgres);
        Assert.StartsWith("No node exports", Assert.Single(RolloutWarnings.Of(rollout.Experiment)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("database", "\"a'b\"")]
    [InlineData("database", "template1")]
    [InlineData("user", "'a $b'")]
    [InlineData("user", "pg_user")]
    [InlineData("user", "rollout_admin")]
    public void A_name_that_cannot_be_created_is_refused(string key, string name) => Assert.StartsWith($"live.postgres.{key}: ",
        Assert.Throws<RolloutException>(
            () => SampleRollout.Read(WithServers.With("grpcPort: 9100", $"postgres: {{ at: 'x:1', {key}: {name} }}"))).Message,
        StringComparison.Ordinal);

    private static LiveServices Settings(SampleRollout rollout, string folder)
    {
        ScenarioReading reading = ScenarioReader.ReadText(rollout.Files[folder + "scenario.yaml"], "scenario.yaml");
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading.Experiment.Live.Services;
    }
}
