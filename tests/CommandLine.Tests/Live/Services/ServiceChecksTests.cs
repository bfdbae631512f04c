using System.Net;
using System.Net.Sockets;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Export;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Services;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Npgsql;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>What users are told about services that cannot be used.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ServiceChecksTests
{
    private const string Wrong = "not-the-password";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    [Fact]
    public async Task Each_service_that_is_not_there_is_named_with_key_address_and_remedy()
    {
        using ClosedPort postgres = new(), redis = new(), jaeger = new();

        IReadOnlyList<string> problems = await CheckAsync($"live.postgres.at={postgres.Address}",
            $"live.redis.at={redis.Address}", $"live.jaeger.at={jaeger.Address}");

        Assert.Collection(problems,
            p => Assert.Matches($@"^live.postgres: PostgreSQL at {postgres.Address} does not answer \(.+\); start it, or", p),
            p => Assert.Matches($@"^live.redis: Redis at {redis.Address} does not answer \(.+\); start it, or", p),
            p => Assert.Matches($@"^live.jaeger: Jaeger at {jaeger.Address} does not answer \(.+\); start it, or", p));
        Assert.Empty(await CheckAsync());
    }

    [Fact]
    public async Task Servers_that_hang_do_not_hold_up_the_check()
    {
        using TcpListener postgres = new(IPAddress.Loopback, 0), redis = new(IPAddress.Loopback, 0), jaeger = new(IPAddress.Loopback, 0);
        Array.ForEach([postgres, redis, jaeger], server => server.Start());
        ManualClock clock = new();

        Task<IReadOnlyList<string>> check =
            CheckAsync(clock, $"live.postgres.at={postgres.LocalEndpoint}", $"live.redis.at={redis.LocalEndpoint}");
        Assert.True(clock.HasTimerIn(Patience));
        await Eventually.HoldsAsync(() => postgres.Pending() && redis.Pending(), () => "both servers are asked at once");
        clock.Advance(Patience);

        Assert.Equal(["live.postgres", "live.redis"], (await check.WaitAsync(Stuck.After)).Select(p => p.Split(':')[0]));
        Assert.Empty(await CheckAsync($"live.jaeger.at={jaeger.LocalEndpoint}"));
    }

    [Fact]
    public async Task A_client_library_that_never_returns_is_given_up_after_ten_seconds()
    {
        ManualClock clock = new();
        Service service = new("redis", "Redis", new NodeAddress("cache", 6379));

        Task<string?> check = ServiceChecks.AskAsync(service, _ => new TaskCompletionSource().Task, clock, CancellationToken.None);
        Assert.True(clock.HasTimerIn(Patience));
        clock.Advance(Patience);

        Assert.Contains("does not answer (no reply within 10 s)", await check.WaitAsync(Stuck.After), StringComparison.Ordinal);
    }

    [Requires(Need.Postgres)]
    public async Task What_PostgreSQL_refuses_is_named()
    {
        using var server = new TestPostgres();
        PostgresSettings database = await server.NewDatabaseAsync();

        await NamesPasswordProblemsAsync(server, "postgres", $"live.postgres.database={database.Database}");
        Assert.Contains("has no database aurigraph; create it", Assert.Single(
            await CheckAsync($"live.postgres.at={server.At}", $"live.postgres.password={server.PasswordFile}")), StringComparison.Ordinal);
    }

    [Requires("redis-server")]
    public async Task What_Redis_refuses_is_named()
    {
        using var server = new TestRedis();
        await server.StartAsync();

        await NamesPasswordProblemsAsync(server, "redis");
    }

    [RequiresTheory("redis-server")]
    [InlineData("cluster-enabled yes\ncluster-port 0", "is a cluster")]
    [InlineData("rename-command EVAL ''\nrename-command EVALSHA ''", "forbids the script")]
    [InlineData("maxmemory 1", "has memory left")]
    public async Task A_Redis_that_cannot_keep_statuses_fails_the_check(string settings, string cause)
    {
        string bus = $"cluster-port {FreePorts.Find(1)}";
        using var server = new TestRedis(settings.Replace("cluster-port 0", bus, StringComparison.Ordinal));
        await server.StartAsync();

        Assert.Contains(cause, Assert.Single(await CheckAsync($"live.redis.at={server.At}", $"live.redis.password={server.PasswordFile}")),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("53100", "free space")]
    [InlineData("53200", "is out of memory")]
    [InlineData("53300", "max_connections")]
    [InlineData("55P03", "lock_timeout")]
    [InlineData("57014", "statement_timeout")]
    [InlineData("25006", "name the primary")]
    public void An_error_of_PostgreSQL_gets_the_remedy_of_its_code(string code, string remedy) => Assert.Contains(remedy,
        PostgresLogin.RefusalOf(new PostgresException("no", "ERROR", "ERROR", code),
            new PostgresSettings(new NodeAddress("127.0.0.1", 1), "d", "u", null, NodeId.None))?.Message, StringComparison.Ordinal);

    [Fact]
    public async Task A_node_starts_while_services_are_down_and_loads_only_the_libraries_that_it_uses()
    {
        using ClosedPort postgres = new(), redis = new(), jaeger = new();
        await using var network = new ServedNetwork($"live.postgres={{ at: '{postgres.Address}', password: relative.txt }}",
            $"live.redis.at={redis.Address}", $"live.jaeger.at={jaeger.Address}");
        await File.WriteAllTextAsync(Path.Combine(network.Folder, "relative.txt"), Wrong);

        foreach ((NodeId node, string product, string[] libraries) in ((NodeId, string, string[])[])
            [(NodeId.Slim(1), "PostgreSQL", ["Npgsql"]), (ServedNetwork.First, "Redis", ["StackExchange.Redis"]),
                (ServedNetwork.Validator, "Jaeger", [])])
        {
            using CommandProcess process = network.StartProcess(node);
            await network.AnswersAsync(node);
            await Eventually.HoldsAsync(() => process.HasSaid($"{product} at 127.0.0.1:"), () => $"{node} misses {product}");
            if (OperatingSystem.IsLinux())
                Assert.Equal(libraries, ((string[])["Npgsql", "StackExchange.Redis"]).Where(l => process.HasLoaded($"/{l}.dll")));
            await process.SignalAsync("TERM");
            Assert.DoesNotContain(Wrong, (await process.EndAsync()).Exits(ExitCode.Done).Error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_node_refuses_to_start_without_its_password_file()
    {
        using ClosedPort redis = new();
        await using var network = new ServedNetwork($"live.redis={{ at: '{redis.Address}', password: missing.txt }}");
        using CommandProcess process = network.StartProcess(ServedNetwork.First);

        Assert.Matches("live.redis: Redis at .* cannot read missing.txt .*correct `live.redis.password`",
            (await process.EndAsync()).Exits(ExitCode.Usage).Error);
    }

    private static async Task NamesPasswordProblemsAsync(TestServer server, string name, params string[] more)
    {
        string[] settings = [$"live.{name}.at={server.At}", .. more];
        await File.WriteAllTextAsync(Path.Combine(server.Folder, "wrong"), Wrong);
        await File.WriteAllTextAsync(Path.Combine(server.Folder, "lines"), $"{Wrong}\n{Wrong}\n");
        Assert.Empty(await CheckAsync([.. settings, $"live.{name}.password={server.PasswordFile}"]));
        Assert.Contains("wants a password", Assert.Single(await CheckAsync(settings)), StringComparison.Ordinal);
        foreach ((string file, string cause) in ((string, string)[])
            [("wrong", "refuses the password"), ("lines", "is not one line"), ("missing", "cannot read")])
        {
            string problem = Assert.Single(await CheckAsync([.. settings, $"live.{name}.password={Path.Combine(server.Folder, file)}"]));
            Assert.Matches($"^live.{name}: .* at {server.At} .*{cause}.*`live.{name}.password`", problem);
            Assert.DoesNotContain(Wrong, problem, StringComparison.Ordinal);
        }
    }

    /// <summary>Checks with a clock that stands still, so that a busy machine is not taken for a server that hangs.</summary>
    private static Task<IReadOnlyList<string>> CheckAsync(params string[] settings) =>
        CheckAsync(new ManualClock(), settings).WaitAsync(Stuck.After);

    private static Task<IReadOnlyList<string>> CheckAsync(ManualClock clock, params string[] settings)
    {
        ScenarioReading reading = ScenarioReader.ReadText(ServedNetwork.Scenario, "served.yaml", settings);
        Assert.Empty(reading.Errors);
        ExperimentDefinition experiment = reading.Experiment!;
        return ServiceChecks.AskAllAsync(
            experiment, experiment.Live.Services, [.. experiment.Deployment.AllNodes], clock, CancellationToken.None);
    }
}
