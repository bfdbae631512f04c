using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Units;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Rollout.Tests.Gateway;

/// <summary>A real HAProxy with the generated names, in front of stand-ins for two containers of four nodes each. A stand-in knows only
/// the transaction whose ID is its port, unless there is Redis.</summary>
public sealed class GatewayFailoverTests : IAsyncLifetime
{
    private const string Transactions = "/api/v11/transactions";
    private const int Nodes = 8;

    private readonly string _address = RunningUnit.NewAddress();
    private readonly List<WebApplication> _containers = [];
    private readonly List<IDisposable> _used = [];
    private Process? _gateway;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _gateway?.Kill();
        _gateway?.Dispose();
        foreach (WebApplication container in _containers)
            await container.DisposeAsync();
        _used.ForEach(used => used.Dispose());
    }

    [Requires("haproxy")]
    public async Task Nodes_that_share_the_name_of_their_container_get_equal_shares()
    {
        HttpClient client = await StartAsync(hasRedis: false, checksNotice: true);

        Assert.Equal(Enumerable.Repeat(2, Nodes), (await SubmitAsync(client, 2 * Nodes)).CountBy(status => status).Select(n => n.Value));
    }

    // At the moment when its checks give up a node, the gateway ends the requests that are trying that node. So the requests of this test
    // come either before or after that moment.
    [RequiresTheory("haproxy")]
    [InlineData(false, false, HttpStatusCode.ServiceUnavailable)]
    [InlineData(false, true, HttpStatusCode.ServiceUnavailable)]
    [InlineData(true, false, HttpStatusCode.OK)]
    [InlineData(true, true, HttpStatusCode.OK)]
    public async Task When_a_container_dies_the_others_take_its_requests_and_none_denies_its_transactions(
        bool hasRedis, bool checksNotice, HttpStatusCode ofTheDead)
    {
        HttpClient client = await StartAsync(hasRedis, checksNotice);
        Uri[] statuses = [.. (await SubmitAsync(client, Nodes)).OrderBy(status => status.OriginalString, StringComparer.Ordinal)];
        await _containers[0].StopAsync();
        if (checksNotice)
            await UntilAsync(client, "DOWN", Nodes / 2);

        Assert.Equal(statuses[4..].ToHashSet(), (await SubmitAsync(client, 2 * Nodes)).ToHashSet());
        HttpResponseMessage[] replies = await Task.WhenAll(statuses.Select(status => client.GetAsync(status)));
        _used.AddRange(replies);
        Assert.Equal([.. Enumerable.Repeat(ofTheDead, 4), .. Enumerable.Repeat(HttpStatusCode.OK, 4)], replies.Select(r => r.StatusCode));
    }

    private static async Task<List<Uri>> SubmitAsync(HttpClient client, int count)
    {
        List<Uri> statuses = [];
        while (statuses.Count < count)
        {
            using HttpResponseMessage reply = await client.PostAsync(new Uri(Transactions, UriKind.Relative), null);
            Assert.Equal(HttpStatusCode.Accepted, reply.StatusCode);
            statuses.Add(reply.Headers.Location!);
        }
        return statuses;
    }

    private async Task<HttpClient> StartAsync(bool hasRedis, bool checksNotice)
    {
        string scenario = $$"""
            schema: aurigraph.sim/1
            name: small
            deployment:
              containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, count: 2, nodes: 4, cores: 2, memory: 4GB } ]
            workload: { stages: [ { rate: 1K/s, for: rest } ] }
            {{(hasRedis ? "live: { redis: { at: 'redis.example.org:6379' } }" : "")}}
            """;
        WrittenRollout written = new(scenario);
        NameServer names = new(IPAddress.Parse(_address));
        HttpClient client = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri($"http://{_address}:7500/") };
        _used.AddRange(written, names, client);
        foreach (PlannedAddress[] nodes in AddressPlan.Of(SampleRollout.Read(scenario).Experiment.Deployment)
            .Where(a => a.Node.Role == NodeRole.Business).Chunk(4))
            await StartContainerAsync(nodes, hasRedis);
        // Only the name server of the test is asked.
        await File.WriteAllTextAsync(written["cfg"], (await File.ReadAllTextAsync(written["haproxy/haproxy.cfg"]))
            .Replace("parse-resolv-conf", $"nameserver test {names.At}", StringComparison.Ordinal)
            .Replace("init-addr libc,", "init-addr ", StringComparison.Ordinal)
            .Replace(" fall 3 ", checksNotice ? " fall 3 " : " fall 1000 ", StringComparison.Ordinal)
            .Replace("bind *", $"bind {_address}", StringComparison.Ordinal));
        // As a daemon, HAProxy returns once it listens.
        await written.PassesAsync("haproxy", "-D", "-q", "-f", "cfg", "-p", "pid");
        _gateway = Process.GetProcessById(int.Parse(await File.ReadAllTextAsync(written["pid"]), CultureInfo.InvariantCulture));
        // Until a node has passed its first check, its state is "UP 1/3", and a single failed check would give it up.
        await UntilAsync(client, "UP", Nodes);
        return client;
    }

    private async Task UntilAsync(HttpClient client, string state, int nodes)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var waited = Stopwatch.StartNew(); ; await timer.WaitForNextTickAsync())
        {
            string table = await client.GetStringAsync(new Uri($"http://{_address}:7502/;csv"));
            IEnumerable<string> rows = table.Split('\n').Where(row => row.StartsWith("business,business-", StringComparison.Ordinal));
            if (rows.Count(row => row.Contains($",{state},", StringComparison.Ordinal)) == nodes)
                return;
            Assert.True(waited.Elapsed < Stuck.After, table);
        }
    }

    private Task StartContainerAsync(PlannedAddress[] nodes, bool hasRedis)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel => Array.ForEach(nodes, node => kestrel.Listen(IPAddress.Parse(_address), node.HttpPort)));
        WebApplication container = builder.Build();
        _containers.Add(container);
        container.Run(context =>
        {
            string own = FormattableString.Invariant($"{Transactions}/{context.Connection.LocalPort:x32}");
            if (HttpMethods.IsPost(context.Request.Method))
                (context.Response.StatusCode, context.Response.Headers.Location) = (StatusCodes.Status202Accepted, own);
            else if (!hasRedis && context.Request.Path != own && context.Request.Path != "/q/health/ready")
                context.Response.StatusCode = StatusCodes.Status404NotFound;
            return Task.CompletedTask;
        });
        return container.StartAsync();
    }
}
