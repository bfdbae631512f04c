using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http;
using System.Text.Json;
using Aurigraph.Rollout.Tests.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Tests.Gateway;

public sealed class GrpcGatewayTests
{
    [Fact]
    public void Admitting_nodes_get_consecutive_ports_in_deployment_order()
    {
        var rollout = SampleRollout.Read(WithServers.Text);
        using var manifest = JsonDocument.Parse(rollout.Files[RolloutManifest.Path]);
        YamlNode services = rollout.Yaml("docker-compose.yml").At("services");

        Assert.Equal(["business-1 9100", "business-2 9101", "business-3 9102"], manifest.RootElement.GetProperty("nodes").EnumerateArray()
            .Where(n => n.TryGetProperty("grpcPort", out _)).Select(n => $"{n.GetProperty("id")} {n.GetProperty("grpcPort")}"));
        Assert.Contains("127.0.0.1:9102:9102", services.List("business-container-2", "ports"));
        Assert.Contains("127.0.0.1:7505:7505", services.List("haproxy", "ports"));
        Assert.Contains("bind 127.0.0.1:7505\n", rollout.Files["hosts/a/haproxy/haproxy.cfg"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("7498", "7498 to 7500, but a rollout keeps 7500 to 7617")]
    [InlineData("7617, basePort: 20000", "7617 to 7619, but a rollout keeps 7500 to 7617")]
    [InlineData("4316", "Jaeger uses 4318")]
    public void Ports_that_the_rollout_needs_are_refused(string port, string message) => Assert.Contains(message,
        Assert.Throws<RolloutException>(() => SampleRollout.Read(WithServers.With("9100", port))).Message, StringComparison.Ordinal);

    [Fact]
    public void Every_port_ends_the_connections_of_a_node_that_is_down_and_streams_go_to_the_node_with_the_fewest()
    {
        string[] backends = SampleRollout.Read(WithServers.Text).Files["hosts/a/haproxy/haproxy.cfg"].Split("\nbackend ");
        string[] withChecks = [.. backends.Where(backend => backend.Contains("option httpchk", StringComparison.Ordinal))];

        Assert.Equal(["business", "admission", "grpc-nodes"], withChecks.Select(backend => backend.Split('\n')[0]));
        Assert.All(withChecks, backend => Assert.Contains(
            "check inter 1000ms fall 3 rise 2 on-marked-down shutdown-sessions", backend, StringComparison.Ordinal));
        Assert.Contains("balance leastconn", withChecks[^1], StringComparison.Ordinal);
        Assert.Contains("observe layer4 error-limit 3 on-error mark-down", withChecks[^1], StringComparison.Ordinal);
    }

    /// <summary>The stand-ins speak what gRPC needs of a gateway: HTTP/2 without TLS, with trailers.</summary>
    [Requires("haproxy")]
    public async Task Each_connection_goes_to_the_next_admitting_node_and_stays_there()
    {
        string address = RunningUnit.NewAddress();
        using var written = new WrittenRollout(WithServers.With("127.0.0.2", address));
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            foreach (int port in (int[])[9100, 9101, 9102])
                kestrel.Listen(IPAddress.Parse(address), port, listen => listen.Protocols = HttpProtocols.Http2);
            foreach (int port in (int[])[7602, 7605, 7611])
                kestrel.Listen(IPAddress.Parse(address), port);
        });
        await using WebApplication nodes = builder.Build();
        nodes.Run(async context =>
        {
            await context.Response.WriteAsync($"{context.Connection.LocalPort}");
            if (context.Response.SupportsTrailers())
                context.Response.AppendTrailer("grpc-status", "0");
        });
        await nodes.StartAsync();
        string configuration = await File.ReadAllTextAsync(written["hosts/a/haproxy/haproxy.cfg"]);
        await File.WriteAllTextAsync(written["cfg"], configuration.Replace("bind 127.0.0.1", $"bind {address}", StringComparison.Ordinal));
        // As a daemon, HAProxy returns once it listens.
        await written.PassesAsync("haproxy", "-D", "-q", "-f", "cfg", "-p", "pid");
        using var gateway = Process.GetProcessById(int.Parse(await File.ReadAllTextAsync(written["pid"]), CultureInfo.InvariantCulture));
        try
        {
            var at = new Uri($"http://{address}:7505/");
            Assert.Equal(["9100 9100", "9101 9101", "9102 9102"],
                ((string[])[await CallTwiceAsync(at), await CallTwiceAsync(at), await CallTwiceAsync(at)]).Order(StringComparer.Ordinal));
        }
        finally
        {
            gateway.Kill();
        }
    }

    private static async Task<string> CallTwiceAsync(Uri at)
    {
        using var handler = new SocketsHttpHandler { UseProxy = false };
        using var client = new HttpClient(handler)
        {
            DefaultRequestVersion = HttpVersion.Version20, DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        using HttpResponseMessage reply = await client.PostAsync(at, null);
        Assert.Equal(["0"], reply.TrailingHeaders.GetValues("grpc-status"));
        return $"{await reply.Content.ReadAsStringAsync()} {await client.GetStringAsync(at)}";
    }
}
