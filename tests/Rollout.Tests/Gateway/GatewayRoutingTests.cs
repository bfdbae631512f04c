using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Gateway;

/// <summary>A real HAProxy with the generated configuration, in front of stand-ins that know only the transactions they admitted.</summary>
public sealed partial class GatewayRoutingTests : IDisposable
{
    private const string Transactions = "/api/v11/transactions";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gateway-");
    private readonly Dictionary<string, TcpListener> _nodes = new(StringComparer.Ordinal);
    private Process? _gateway;

    public void Dispose()
    {
        _gateway?.Kill();
        _gateway?.Dispose();
        foreach (TcpListener node in _nodes.Values)
            node.Dispose();
        _folder.Delete(recursive: true);
    }

    [Requires("haproxy")]
    public Task The_status_of_a_transaction_comes_from_the_business_node_that_admitted_it() => SubmitAndAskAsync("business");

    [Requires("haproxy")]
    public Task Transactions_reach_validators_that_admit_them_although_there_are_business_nodes() => SubmitAndAskAsync("validator");

    private async Task SubmitAndAskAsync(string admitting)
    {
        using HttpClient client = await StartAsync(admitting);
        List<string> locations = [];
        for (int i = 0; i < 6; i++)
        {
            using HttpResponseMessage reply = await client.PostAsync(new Uri(Transactions, UriKind.Relative), null);
            Assert.Equal(HttpStatusCode.Accepted, reply.StatusCode);
            locations.Add(reply.Headers.Location!.OriginalString);
        }
        Assert.Equal(3, locations.DistinctBy(l => l[..^8], StringComparer.Ordinal).Count());

        foreach (string location in locations.SelectMany(l => Enumerable.Repeat(l, 4)))
        {
            using HttpResponseMessage reply = await client.GetAsync(new Uri(location, UriKind.Relative));
            Assert.Equal(HttpStatusCode.OK, reply.StatusCode);
        }
    }

    private async Task<HttpClient> StartAsync(string admitting)
    {
        string text = SampleRollout.Read($$"""
            schema: aurigraph.sim/1
            name: small
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, count: 3, cores: 2, memory: 1GB }
            workload: { submitTo: {{admitting}}, stages: [ { rate: 1K/s, for: rest } ] }

            """).Files["haproxy/haproxy.cfg"];
        text = Servers().Replace(text, server => Listen(server.Groups["node"].Value, admitting));
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "cfg"),
            text.Replace("bind *:", $"bind unix@{_folder.FullName}/", StringComparison.Ordinal));
        // As a daemon, HAProxy returns once it listens.
        (int exit, string said) = await Tool.RunAsync("haproxy", _folder.FullName, "-D", "-q", "-f", "cfg", "-p", "pid");
        Assert.True(exit == 0, said);
        string pid = await File.ReadAllTextAsync(Path.Combine(_folder.FullName, "pid"));
        _gateway = Process.GetProcessById(int.Parse(pid, CultureInfo.InvariantCulture));
        return new HttpClient(new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectAsync })
        {
            BaseAddress = new Uri("http://127.0.0.1/"),
        };
    }

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(Path.Combine(_folder.FullName, "7500")), cancellation);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private string Listen(string node, string admitting)
    {
        if (!_nodes.TryGetValue(node, out TcpListener? listener))
        {
            _nodes[node] = listener = new TcpListener(IPAddress.Loopback, 0);
            listener.Start();
            _ = ServeAsync(listener, $"{Transactions}/{_nodes.Count:x24}", node.StartsWith(admitting, StringComparison.Ordinal));
        }
        return $"    server {node} {listener.LocalEndpoint}";
    }

    /// <summary>Ends with an exception when the listener is closed.</summary>
    private static async Task ServeAsync(TcpListener listener, string own, bool admits)
    {
        for (int requests = 0; ; requests++)
        {
            using TcpClient connection = await listener.AcceptTcpClientAsync();
            using var reader = new StreamReader(connection.GetStream());
            string request = await reader.ReadLineAsync() ?? "";
            for (string? header = request; header is { Length: > 0 };)
                header = await reader.ReadLineAsync();
            string status = request.StartsWith("POST", StringComparison.Ordinal)
                ? admits ? $"202 Accepted\r\nLocation: {own}{requests:x8}" : "421 Misdirected Request"
                : request.Contains(own, StringComparison.Ordinal) || request.Contains("/q/health", StringComparison.Ordinal) ? "200 OK"
                : "404 Not Found";
            await connection.GetStream()
                .WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {status}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"));
        }
    }

    [GeneratedRegex("(?m)^    server (?<node>[a-z0-9-]+) .*$", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Servers();
}
