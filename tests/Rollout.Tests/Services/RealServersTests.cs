using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Aurigraph.Experiment;
using Aurigraph.Live.Export;
using Aurigraph.Live.Services;
using Aurigraph.Live.Statuses;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Npgsql;

namespace Aurigraph.Rollout.Tests.Services;

/// <summary>The real servers, started from the generated units and reached as the generated scenario says.</summary>
[Trait("Category", "live")]
public sealed partial class RealServersTests
{
    private const string Ready = "ready to accept connections";

    [Requires(Need.Postgres)]
    public async Task The_user_of_the_scenario_owns_its_database_and_keeps_the_data_after_a_stale_lock_and_a_new_password()
    {
        using WrittenRollout written = Write("grpcPort: 9100", "postgres: { at: 'x:1', database: My-Ledger, user: select }");
        PostgresSettings settings = Settings(written, "b").Postgres!;
        string file = written[$"hosts/b/{settings.PasswordFile}"], first = (await File.ReadAllTextAsync(file)).Trim();
        await using (RunningUnit server = await RunningUnit.StartAsync(written, "b", "postgres"))
        {
            await server.UntilItSaysAsync(Ready);

            Assert.Equal("off", await AskAsync(settings, first, "CREATE TABLE t AS SELECT 7 AS n; SHOW is_superuser"));
            Assert.Equal("28P01", (await Assert.ThrowsAsync<PostgresException>(() => AskAsync(settings, "wrong", "SELECT 1"))).SqlState);
            Assert.Equal("28P01", (await Assert.ThrowsAsync<PostgresException>(
                () => AskAsync(settings with { User = ServiceScripts.Superuser }, first, "SELECT 1"))).SqlState);
            await HidesAsync(server, first);
        }
        string second = ServicePasswords.Draw();
        await File.WriteAllTextAsync(file, second + "\n");

        // A container that was killed finds a lock with its own process ID.
        await using RunningUnit again = await RunningUnit.StartAsync(written, "b", "postgres", "echo $$ > state/cluster/postmaster.pid");
        await again.UntilItSaysAsync(Ready);

        Assert.Equal(7, await AskAsync(settings, second, "SELECT n FROM t"));
        await Assert.ThrowsAsync<PostgresException>(() => AskAsync(settings, first, "SELECT 1"));
    }

    [Requires("redis-server")]
    public async Task Redis_needs_the_password_and_drops_old_keys_when_it_is_full()
    {
        using WrittenRollout written = Write();
        RedisSettings settings = Settings(written, "a").Redis!;
        string password = (await File.ReadAllTextAsync(written[$"hosts/a/{settings.PasswordFile}"])).Trim();
        var at = new IPEndPoint(IPAddress.Parse(settings.Address.Host), settings.Address.Port);
        await using RunningUnit server = await RunningUnit.StartAsync(written, "c", "redis");
        await server.UntilItListensAsync(at);
        using var client = new TcpClient();
        await client.ConnectAsync(at);
        using var reader = new StreamReader(client.GetStream());
        async Task<string?> SayAsync(string command)
        {
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(command + "\r\n"));
            return await reader.ReadLineAsync();
        }

        Assert.StartsWith("-NOAUTH", await SayAsync("PING"), StringComparison.Ordinal);
        Assert.StartsWith("-WRONGPASS", await SayAsync("AUTH wrong"), StringComparison.Ordinal);
        Assert.Equal("+OK", await SayAsync($"AUTH {password}"));
        for (int i = 0; i < 400; i++)
            Assert.Equal(":100000", await SayAsync($"SETRANGE key{i} 99999 x"));
        Assert.InRange(int.Parse((await SayAsync("DBSIZE"))![1..], provider: null), 50, 200);
        await HidesAsync(server, password);
    }

    [Requires(Need.Postgres)]
    public async Task Nodes_of_a_closed_rollout_log_in_to_PostgreSQL_only_if_its_certificate_is_the_issued_one()
    {
        using WrittenRollout written = Write("grpcPort: 9100", "access: closed");
        PostgresSettings settings = Settings(written, "b").Postgres!;
        string password = (await File.ReadAllTextAsync(written["postgres.password"])).Trim();
        await using RunningUnit server = await RunningUnit.StartAsync(written, "b", "postgres");
        await server.UntilItSaysAsync(Ready);

        await VerifiesAsync(written, settings, async tried =>
            await (await PostgresLogin.OpenAsync(tried, password, CancellationToken.None)).DisposeAsync());
    }

    [Requires("redis-server")]
    public async Task Nodes_of_a_closed_rollout_log_in_to_Redis_only_if_its_certificate_is_the_issued_one()
    {
        using WrittenRollout written = Write("grpcPort: 9100", "access: closed");
        RedisSettings settings = Settings(written, "a").Redis! with { PasswordFile = written["redis.password"] };
        await using RunningUnit server = await RunningUnit.StartAsync(written, "c", "redis");
        await server.UntilItListensAsync(new IPEndPoint(IPAddress.Parse(settings.Address.Host), settings.Address.Port));

        await VerifiesAsync(written, settings, tried => RedisStatuses.CheckAsync(tried, "cluster"));
    }

    [Requires("jaeger")]
    public async Task Jaeger_opens_no_port_that_its_settings_do_not_name()
    {
        using WrittenRollout written = Write();
        string file = written["hosts/b/jaeger.yaml"];
        int first = FreePorts.Find(JaegerSettings.Ports.Count())!.Value, next = first;
        // Other tests may run a Jaeger on the usual ports.
        await File.WriteAllTextAsync(file, Port().Replace(await File.ReadAllTextAsync(file), _ => $":{next++}\""));
        await using RunningUnit server = await RunningUnit.StartAsync(written, "b", "jaeger");
        await server.UntilItSaysAsync("Everything is ready");

        // In these tables, a socket that listens has no remote port, and an address in 127/8 ends with 7F.
        HashSet<string?> own = [.. Directory.GetFiles($"/proc/{server.Id}/fd").Select(f => new FileInfo(f).LinkTarget)];
        List<string[]> open = [.. ((string[])["tcp", "udp", "tcp6", "udp6"]).Select(t => $"/proc/net/{t}").Where(File.Exists)
            .SelectMany(t => File.ReadAllLines(t).Skip(1)).Select(l => l.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(f => own.Contains($"socket:[{f[9]}]") && f[2].EndsWith(":0000", StringComparison.Ordinal)).Select(f => f[1].Split(':'))];
        Assert.NotEmpty(open);
        Assert.All(open, socket => Assert.EndsWith("7F", socket[0], StringComparison.Ordinal));
        Assert.All(open, socket => Assert.InRange(Convert.ToInt32(socket[1], 16), first, next - 1));
    }

    [Requires("bash")]
    public async Task No_server_starts_with_an_empty_password()
    {
        using WrittenRollout written = Write();
        await File.WriteAllTextAsync(written["empty"], "\n");

        foreach (string script in (string[])["postgres.sh", "redis.sh"])
            Assert.Equal((2, "empty does not hold a password: expected 64 hexadecimal digits.\n"),
                await Tool.RunAsync("bash", written["."], script, RunningUnit.NewAddress(), "empty", "."));
    }

    private static async Task VerifiesAsync<T>(WrittenRollout written, T settings, Func<T, Task> logIn)
        where T : ServerSettings
    {
        await File.WriteAllTextAsync(written["other.pem"], ClusterAuthority.Create(TimeProvider.System.GetUtcNow()).Certificate);

        await logIn(settings with { AuthorityFile = written[settings.AuthorityFile!] });
        foreach (string? other in (string?[])[written["other.pem"], null])
        {
            ServiceException refusal = await Assert.ThrowsAsync<ServiceException>(() => logIn(settings with { AuthorityFile = other }));
            Assert.Contains("cannot be verified", refusal.Message, StringComparison.Ordinal);
        }
    }

    private static WrittenRollout Write(string old = "live:", string changed = "live:")
    {
        string scenario = WithServers.With(old, changed).Replace("127.0.0.3", RunningUnit.NewAddress(), StringComparison.Ordinal)
            .Replace("127.0.0.4", RunningUnit.NewAddress(), StringComparison.Ordinal);
        return new WrittenRollout(scenario, ServicePasswords.Of(SampleRollout.Read(scenario).Experiment, "no-such-folder"));
    }

    private static LiveServices Settings(WrittenRollout written, string host) =>
        ScenarioReader.Read(written[$"hosts/{host}/scenario.yaml"], []).Experiment!.Live.Services;

    private static async Task HidesAsync(RunningUnit server, string password) => Assert.DoesNotContain(password,
        server.Said + await File.ReadAllTextAsync($"/proc/{server.Id}/cmdline"), StringComparison.Ordinal);

    [System.Diagnostics.CodeAnalysis.SuppressMessage("Security", "CA2100", Justification = "The statements are constants of the tests.")]
    private static async Task<object?> AskAsync(PostgresSettings settings, string password, string sql)
    {
        await using var connection = new NpgsqlConnection($"Host={settings.Address.Host};Port={settings.Address.Port};" +
            $"Database={settings.Database};Username={settings.User};Password={password};Pooling=false;Timeout=120");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return await command.ExecuteScalarAsync();
    }

    [GeneratedRegex(":[0-9]+\"", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Port();
}
