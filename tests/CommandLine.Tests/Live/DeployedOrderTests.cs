using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live.Clusters;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>The rollout of a small order on three hosts, which are network namespaces, with disks that are images. The client is in a
/// fourth namespace.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class DeployedOrderTests : IDisposable
{
    private const int Nodes = 1, First = 2, Second = 3, Client = 4;
    private const long Ordered = 2_000_000_000;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("order.yaml", "");
    private readonly DelayedHosts _hosts = new(TimeSpan.Zero);

    private string Order => $$"""
        schema: aurigraph.sim/1
        name: order
        deployment:
          hosts:
            - { id: nodes, cores: 2, memory: 4GB, disk: { size: 2GB }, address: {{Address(Nodes)}}, dataPath: {{_folder["data"]}} }
            - { id: gateway-1, cores: 2, memory: 2GB, address: {{Address(First)}} }
            - { id: gateway-2, cores: 2, memory: 2GB, address: {{Address(Second)}} }
          infrastructure:
            - { name: haproxy, host: gateway-1, cores: 0.5, memory: 256MB }
            - { name: prometheus, host: gateway-1, cores: 0.5, memory: 500MB }
            - { name: haproxy, host: gateway-2, cores: 0.5, memory: 256MB }
          containers:
            - { role: validator, cores: 0.5, memory: 1GB, host: nodes }
            - { role: business, cores: 0.5, memory: 1GB, host: nodes }
            - { role: slim, cores: 0.5, memory: 1GB, host: gateway-2, volume: { size: 2GB }, dataPath: {{_folder["archive"]}} }
        crypto: { scheme: none }
        storage: { state: memory, checkpointInterval: 30s, nonces: ordered }
        workload:
          client: { protocol: grpc-batch, tls: true }
          accounts: { count: 1K }
          stages: [ { rate: 100/s, for: rest } ]
        """;

    private string[] Bearer => ["--header", $"Authorization: Bearer {File.ReadAllText(_folder["results/order-rollout/token"]).Trim()}"];

    public void Dispose()
    {
        _hosts.Dispose();
        _folder.Dispose();
    }

    [Requires(typeof(DelayedHosts), typeof(MountedImage), "haproxy", "curl")]
    public async Task A_client_on_another_host_pays_through_each_gateway_also_after_the_other_is_killed()
    {
        using MountedImage data = new(_folder["data"], Ordered), archive = new(_folder["archive"], Ordered);
        string said = await RollOutAsync();
        using RolledOutHost nodes = Host("nodes", Nodes), first = Host("gateway-1", First), second = Host("gateway-2", Second);
        await Task.WhenAll(nodes.StartAsync(), first.StartAsync(), second.StartAsync());

        Assert.Contains($"Clients connect to {Gateway(First)} or {Gateway(Second)}, and for gRPC", said, StringComparison.Ordinal);
        Assert.Equal(("applied", "applied"), (await PayAsync(First, nonce: 1), await PayAsync(Second, nonce: 2)));
        await AssertOnlyThePortsForClientsAreOpenAsync();

        first.KillGateway();
        Assert.Equal("000", StatusOf(Client, $"{Gateway(First)}/api/v11/info"));
        Assert.Equal("applied", await PayAsync(Second, nonce: 3));

        first.StartGateway();
        second.KillGateway();
        // The third transfer comes a second time. Its node answers for the first copy, and the balance shows that it is paid once.
        Assert.Equal(("applied", "applied"), (await PayAsync(First, nonce: 3), await PayAsync(First, nonce: 4)));
        string account = Curl(Client, [$"{Gateway(First)}/api/v11/accounts/7", .. Bearer]);
        Assert.Equal(1_000_000 - (4 * 90), (long)JsonNode.Parse(account)!["balance"]!);
        AssertOnItsImage("data/aurigraph-order-validator-container-1", $"{Address(Nodes)}:7602");
        AssertOnItsImage("archive/aurigraph-order-slim-container-1", $"{Address(Second)}:7608");
    }

    [Requires(typeof(DelayedHosts), typeof(MountedImage))]
    public async Task The_start_script_refuses_a_data_path_that_is_too_small_and_says_what_to_mount()
    {
        using MountedImage data = new(_folder["data"], Ordered / 4);
        await RollOutAsync();
        using RolledOutHost nodes = Host("nodes", Nodes);

        string refusal = (await Assert.ThrowsAsync<IOException>(nodes.StartAsync)).Message;

        Assert.Contains($"nodes: {_folder["data"]} is on a file system of only 4", refusal, StringComparison.Ordinal);
        Assert.Contains($"\nMount it at {_folder["data"]}", refusal, StringComparison.Ordinal);
        Assert.False(nodes.IsEnabled);
        Assert.Equal([_folder["data/lost+found"]], Directory.GetFileSystemEntries(_folder["data"]));
    }

    private static string Address(int host) => DelayedHosts.AddressOf(host);

    private static string Gateway(int host) => $"https://{Address(host)}:7500";

    private async Task AssertOnlyThePortsForClientsAreOpenAsync()
    {
        Assert.Equal("401", StatusOf(Client, $"{Gateway(First)}/api/v11/transactions", "--json", "{}"));
        // Whatever a node answers to this, the client has accepted its certificate for the address of the gateway.
        // The gateway checks the node separately for gRPC, so this port may open later than the one for HTTP.
        await Eventually.HoldsAsync(() => StatusOf(Client, $"https://{Address(First)}:7505/", "--http2") != "000",
            () => "the node answers through the gateway's port for gRPC");
        Assert.Equal("000", StatusOf(Client, $"http://{Address(First)}:7502/"));
        Assert.Equal("000", StatusOf(Client, $"http://{Address(Second)}:7508/metrics"));
        Assert.Equal("200", StatusOf(First, $"http://{Address(Second)}:7508/metrics"));
        Assert.Equal("403", StatusOf(First, $"http://{Address(Second)}:7508/"));
    }

    private void AssertOnItsImage(string folder, string node)
    {
        string size = Curl(Client, $"http://{node}/q/metrics").Split('\n')
            .Single(line => line.StartsWith("aurigraph_disk_size_bytes", StringComparison.Ordinal));

        Assert.InRange(double.Parse(size.Split(' ')[1], System.Globalization.CultureInfo.InvariantCulture), 0.9 * Ordered, Ordered);
        Assert.NotEmpty(Directory.GetFiles(_folder[folder], "*", SearchOption.AllDirectories));
    }

    private async Task<string> RollOutAsync()
    {
        await File.WriteAllTextAsync(_folder["order.yaml"], Order);
        return (await _folder.RunAsync("rollout", "order.yaml")).Exits(0).Output;
    }

    private RolledOutHost Host(string id, int number) => new(_folder[$"results/order-rollout/hosts/{id}"], _hosts.Launcher(number));

    /// <summary>Sends a transfer until a node admits it, and returns its outcome.</summary>
    private async Task<string> PayAsync(int gateway, int nonce)
    {
        string transactions = $"{Gateway(gateway)}/api/v11/transactions";
        string id = await FieldAsync("id",
            [transactions, .. Bearer, "--json", $$"""{"fromAddress":7,"toAddress":8,"amount":90,"nonce":{{nonce}}}"""]);
        return await FieldAsync("outcome", [$"{transactions}/{id}", .. Bearer]);
    }

    private async Task<string> FieldAsync(string field, params string[] request)
    {
        string reply = "";
        await Eventually.HoldsAsync(() => (reply = Curl(Client, request)) is ['{', ..] && JsonNode.Parse(reply)![field] is not null,
            () => $"{request[0]} answers with `{field}`: {reply}");
        return (string)JsonNode.Parse(reply)![field]!;
    }

    /// <summary>The status code of a reply; 000 if there is none.</summary>
    private string StatusOf(int host, params string[] request) =>
        Curl(host, [.. request, "--output", "/dev/null", "--write-out", "%{http_code}"]);

    private string Curl(int host, params string[] request) => TwoHosts.Run(
    [
        .. _hosts.Launcher(host), "sh", "-c", "curl \"$@\" || true", "curl", "--silent", "--noproxy", "*", "--max-time", "20",
        "--cacert", _folder["results/order-rollout/authority.pem"], .. request,
    ]);
}
