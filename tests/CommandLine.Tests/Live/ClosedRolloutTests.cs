using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live.Clusters;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Transactions;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Rollouts of a scenario that says nothing about security, on three hosts that are network namespaces. Clients are in a fourth.
/// AURIGRAPH_OLD_PROGRAM names the previous release, as for <see cref="UpgradeTests"/>.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class ClosedRolloutTests(ITestOutputHelper output) : IDisposable
{
    private const int Client = 4;
    private const string Rollout = "results/hosts-rollout";
    private const string Added = "    - { role: business, cores: 1, memory: 1GB, host: h3 }\n";

    private static readonly string? OldProgram =
        Environment.GetEnvironmentVariable("AURIGRAPH_OLD_PROGRAM") is { Length: > 0 } file ? file : null;

    private static readonly string Scenario = $$"""
        schema: aurigraph.sim/1
        name: hosts
        warmup: 0s
        deployment:
          hosts:
            - { id: h1, cores: 4, memory: 8GB, address: {{DelayedHosts.AddressOf(1)}} }
            - { id: h2, cores: 4, memory: 8GB, address: {{DelayedHosts.AddressOf(2)}} }
            - { id: h3, cores: 4, memory: 8GB, address: {{DelayedHosts.AddressOf(3)}} }
          containers:
            - { role: validator, cores: 1, memory: 1GB, host: h1 }
            - { role: validator, cores: 1, memory: 1GB, host: h2 }
            - { role: validator, cores: 1, memory: 1GB, host: h3 }
            - { role: business, cores: 1, memory: 1GB, host: h1 }
            - { role: business, cores: 1, memory: 1GB, host: h2 }
        consensus: { electionTimeout: 2s, heartbeat: 300ms }
        batching: { maxDelay: 200ms }
        workload: { accounts: { count: 1K }, stages: [ { rate: 20/s, for: rest } ] }

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("hosts.yaml", Scenario);
    private readonly DelayedHosts _network = new(TimeSpan.Zero);
    private readonly List<RolledOutHost> _hosts = [];
    private readonly List<CommandProcess> _commands = [];
    private readonly List<ulong> _paid = [];
    private long _acknowledged;

    private string[] WithToken => ["--cacert", _folder[$"{Rollout}/authority.pem"],
        "--header", $"Authorization: Bearer {File.ReadAllText(_folder[$"{Rollout}/token"]).Trim()}"];

    public void Dispose()
    {
        _commands.ForEach(command => command.Dispose());
        _hosts.ForEach(host => host.Dispose());
        _network.Dispose();
        _folder.Dispose();
    }

    [Requires(typeof(DelayedHosts), "haproxy", "curl")]
    public async Task A_new_rollout_refuses_strangers_and_the_keys_of_the_seed_and_serves_our_own_tools()
    {
        await RollOutAsync(null, "hosts.yaml");
        await StartAsync(program: null);

        await PayAsync(Gateway("https"), WithToken);
        await AssertClosedAsync();
        string ofSeed = BodyOf(Rolled() with { Live = LiveSettings.Default }, out _);
        Assert.Equal("422", StatusOf([$"{Gateway("https")}/api/v11/transactions", .. WithToken, "--json", ofSeed]));
        foreach (string protocol in (string[])["driver", "http", "grpc-batch"])
            await EndAsync(Drive(null, "2s", "--set", $"workload.client.protocol={protocol}"), ExitCode.Done);

        await File.WriteAllTextAsync(_folder["other.secret"], new string('a', 64));
        string[] other = ["--set", $"live.accountSecret={_folder["other.secret"]}"];
        Assert.Contains("`live.accountSecret`", (await Drive(null, "2s", other).EndAsync()).Exits(2).Error, StringComparison.Ordinal);
        await _hosts[2].StopAsync();
        string[] verify = ["node", "--config", "scenario.yaml", "--data", DataOf(3), "--id", "validator-3", "--verify"];
        (await CommandProcess.RunAsync(_folder["h3"], verify)).Exits(0);
        CommandOutcome refused = await CommandProcess.RunAsync(_folder["h3"], [.. verify, .. other]);
        Assert.Contains("but the scenario has `seed: unused, live.accountSecret", refused.Output + refused.Error, StringComparison.Ordinal);
    }

    [Requires(typeof(DelayedHosts), "haproxy", "curl")]
    public async Task An_open_rollout_of_the_previous_release_is_upgraded_repaired_grown_and_closed_under_load()
    {
        await RollOutAsync(OldProgram, ["hosts.yaml", .. OldProgram is null ? ["--set", "live.access=open"] : (string[])[]]);
        await StartAsync(OldProgram);
        CommandProcess without = Drive(OldProgram, "30m");
        await without.UnderWayAsync();
        await PayAsync(Node(1, "http"));

        await RestartEachAsync(withNewFiles: false, "http");
        await _hosts[2].StopAsync();
        Directory.Delete(DataOf(3), recursive: true);
        await _hosts[2].StartAsync(null, "--without-data");
        await UntilReadyAsync(3);
        await EndAsync(Drive(null, "2s"), ExitCode.Done);

        await File.WriteAllTextAsync(_folder["hosts.yaml"], Scenario.Replace("consensus:", Added + "consensus:", StringComparison.Ordinal));
        Assert.StartsWith("warning: Whoever reaches a node", await RollOutAsync(null, "hosts.yaml"), StringComparison.Ordinal);
        await RestartEachAsync(withNewFiles: true, "http");
        await PayAsync(Node(3, "http"));

        await RollOutAsync(null, $"{Rollout}/scenario.yaml", "--set", "live.access=closing");
        await RestartEachAsync(withNewFiles: true, "http");
        CommandProcess with = Drive(null, "30m");
        await with.UnderWayAsync();
        await PayAsync(Gateway("http"));
        await PayAsync(Gateway("https"), WithToken);
        await InterruptAsync(without);

        await RollOutAsync(null, $"{Rollout}/scenario.yaml", "--set", "live.access=closed");
        await RestartEachAsync(withNewFiles: true, "https");
        await PayAsync(Gateway("https"), WithToken);
        await AssertClosedAsync();
        await InterruptAsync(with);
        await AuditAsync();
    }

    private static string Gateway(string scheme) => $"{scheme}://{DelayedHosts.AddressOf(1)}:7500";

    /// <summary>The business node of a host.</summary>
    private static string Node(int host, string scheme) => $"{scheme}://{DelayedHosts.AddressOf(host)}:{7608 + (3 * host)}";

    private static string Validator(int host, string scheme) => $"{scheme}://{DelayedHosts.AddressOf(host)}:{7599 + (3 * host)}";

    private string DataOf(int host) => $"{_hosts[host - 1].State}/aurigraph-hosts-validator-container-{host}";

    private CommandProcess Run(string? program, string folder, params string[] arguments)
    {
        _commands.Add(CommandProcess.StartThrough([.. _network.Launcher(Client), .. RolledOutHost.Through(program)], folder, arguments));
        return _commands[^1];
    }

    private async Task<string> RollOutAsync(string? program, params string[] arguments) =>
        (await Run(program, _folder.Path, ["rollout", .. arguments]).EndAsync()).Exits(0).Output;

    /// <summary>Each driver has a copy of the rollout, as on a machine of its own.</summary>
    private CommandProcess Drive(string? program, string time, params string[] options)
    {
        string copy = _folder[$"driver-{_commands.Count}"];
        TwoHosts.Run("cp", "-a", _folder[Rollout], copy);
        string targets = $"business-1={DelayedHosts.AddressOf(1)}:7610,business-2={DelayedHosts.AddressOf(2)}:7613";
        return Run(program, copy, ["drive", "scenario.yaml", "--target", targets, "--for", time, "--json", .. options]);
    }

    private async Task InterruptAsync(CommandProcess driver)
    {
        await driver.SignalAsync("TERM");
        await EndAsync(driver, ExitCode.Cancelled);
    }

    private async Task EndAsync(CommandProcess driver, int exitCode)
    {
        JsonNode figures = JsonNode.Parse((await driver.EndAsync()).Exits(exitCode).Output)!;
        output.WriteLine($"submitted {figures["submitted"]}, acknowledged {figures["acknowledged"]}, in {figures["windowSeconds"]} s");
        Assert.NotEqual(0, (long)figures["acknowledged"]!);
        _acknowledged += (long)figures["acknowledged"]!;
    }

    private async Task StartAsync(string? program)
    {
        for (int host = 1; host <= 3; host++)
        {
            TwoHosts.Run("cp", "-a", _folder[$"{Rollout}/hosts/h{host}"], _folder[$"h{host}"]);
            _hosts.Add(new RolledOutHost(_folder[$"h{host}"], _network.Launcher(host)));
        }
        await Task.WhenAll(_hosts.Select(host => host.StartAsync(program)));
        for (int host = 1; host <= 3; host++)
            await UntilReadyAsync(host);
    }

    /// <summary>Restarts one host after the other with this build. While one is down, a client pays at another.</summary>
    private async Task RestartEachAsync(bool withNewFiles, string scheme)
    {
        for (int host = 1; host <= 3; host++)
        {
            await _hosts[host - 1].StopAsync();
            await PayAsync(Node(host == 1 ? 2 : 1, scheme), scheme is "https" ? WithToken : []);
            if (withNewFiles)
                _hosts[host - 1].Receive(_folder[$"{Rollout}/hosts/h{host}"]);
            await _hosts[host - 1].StartAsync();
            await UntilReadyAsync(host);
        }
    }

    private async Task UntilReadyAsync(int host)
    {
        foreach (string node in host < 3 ? [Validator(host, "http"), Node(host, "http")] : (string[])[Validator(host, "http")])
            await Eventually.HoldsAsync(() => StatusOf($"{node}/q/health/ready") == "200", () => $"{node} is ready: {LastSaid()}");
    }

    private async Task AssertClosedAsync()
    {
        string[] trusting = WithToken[..2];
        foreach (string at in (string[])[Gateway("https"), Node(2, "https")])
        {
            await Eventually.HoldsAsync(() => StatusOf([$"{at}/api/v11/accounts/7", .. WithToken]) == "200", () => $"{at} is read");
            Assert.Equal("401", StatusOf([$"{at}/api/v11/accounts/7", .. trusting]));
            Assert.Equal("401", StatusOf([$"{at}/api/v11/transactions", .. trusting, "--json", "{}"]));
        }
        Assert.Equal("000", StatusOf([$"{Gateway("http")}/api/v11/accounts/7", .. WithToken]));
        Assert.Equal("403", StatusOf([$"{Node(2, "http")}/api/v11/accounts/7", .. WithToken]));
        Assert.Equal("200", StatusOf($"{Node(2, "http")}/q/metrics"));
        await FieldAsync("silentNodes", "[]", [$"{Node(2, "https")}/api/v11/consensus/nodes", .. WithToken]);
    }

    /// <summary>The two validators that kept their data hold the client's transfers, and as many as the drivers had acknowledged.</summary>
    private async Task AuditAsync()
    {
        string HashOf(int host) =>
            $"{JsonNode.Parse(Curl([$"{Validator(host, "https")}/api/v11/state/hash", .. WithToken]))!["stateHash"]}";
        await Eventually.HoldsAsync(() => HashOf(1) == HashOf(2) && HashOf(2) == HashOf(3), () => "the validators have one state");
        await Task.WhenAll(_hosts.Select(host => host.StopAsync()));
        foreach (int host in (int[])[1, 2])
        {
            HashSet<ulong> nonces = [.. OperatedNetwork.NoncesIn(DataOf(host), Rolled())];
            Assert.Empty(_paid.Except(nonces));
            Assert.InRange(nonces.Count, _acknowledged + _paid.Count, long.MaxValue);
        }
    }

    private ExperimentDefinition Rolled()
    {
        ExperimentDefinition experiment = ScenarioReader.Read(_folder[$"{Rollout}/scenario.yaml"]).Experiment!;
        string? secret = experiment.Live.AccountSecret is { } name ? _folder[$"{Rollout}/{name}"] : null;
        return experiment with { Live = experiment.Live with { AccountSecret = secret } };
    }

    /// <summary>The body of a request with a signed transfer. Its nonce is above any driver's, and its payer is new.</summary>
    private string BodyOf(ExperimentDefinition experiment, out ulong nonce)
    {
        using AccountKeys keys = AccountKeys.Of(experiment)!;
        byte[] bytes = new byte[(int)experiment.TransferBytes];
        nonce = long.MaxValue - (ulong)_paid.Count;
        new Transfer(_paid.Count, 999, 1, nonce).Write(bytes.AsSpan(0, (int)experiment.Workload.TransactionSize.Bytes));
        keys.Sign(_paid.Count, bytes);
        return $$"""{"raw":"{{Convert.ToBase64String(bytes)}}"}""";
    }

    private async Task PayAsync(string at, params string[] credentials)
    {
        string transactions = $"{at}/api/v11/transactions";
        string id = await FieldAsync("id", null, [transactions, .. credentials, "--json", BodyOf(Rolled(), out ulong nonce)]);
        await FieldAsync("outcome", "applied", [$"{transactions}/{id}", .. credentials]);
        _paid.Add(nonce);
    }

    /// <summary>Repeats a request until its reply has a field with this value, or with any for null.</summary>
    private async Task<string> FieldAsync(string field, string? expected, string[] request)
    {
        string reply = "";
        string? Value() => reply is ['{', ..] ? JsonNode.Parse(reply)![field]?.ToString() : null;
        await Eventually.HoldsAsync(() => (reply = Curl(request)).Length > 0 && Value() is { } value && value == (expected ?? value),
            () => $"{request[0]} answers with `{field}` {expected}: {reply}\n{LastSaid()}");
        return Value()!;
    }

    private string LastSaid() => string.Join('\n', _hosts.Select(host => host.LastSaid));

    /// <summary>The status code of a reply; 000 if there is none.</summary>
    private string StatusOf(params string[] request) => Curl([.. request, "--output", "/dev/null", "--write-out", "%{http_code}"]);

    private string Curl(string[] request) => TwoHosts.Run(
        [.. _network.Launcher(Client), "sh", "-c", "curl \"$@\" || true", "curl", "--silent", "--noproxy", "*", "-m", "20", .. request]);
}
