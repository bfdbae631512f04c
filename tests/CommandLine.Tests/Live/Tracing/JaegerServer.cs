using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Tests.Live.Tracing;

/// <summary>A real Jaeger with all its ports on loopback. A release without an OTLP receiver gets a <see cref="ZipkinRelay"/>.</summary>
internal sealed class JaegerServer : IAsyncDisposable
{
    private const string Zipkin = "collector.zipkin.host-port";
    private const string Query = "query.http-server.host-port";
    private const string Otlp = "collector.otlp.http.host-port";

    private static readonly string[] PortFlags =
    [
        Zipkin, Query, "admin.http.host-port", "collector.grpc-server.host-port", "collector.http-server.host-port",
        "http-server.host-port", "processor.jaeger-binary.server-host-port", "processor.jaeger-compact.server-host-port",
        "processor.zipkin-compact.server-host-port", "query.grpc-server.host-port", Otlp, "collector.otlp.grpc.host-port",
    ];

    private readonly int _firstPort = FreePorts.Find(PortFlags.Length)!.Value;
    private readonly HttpClient _client = new();
    private readonly ConcurrentQueue<string?> _output = new();
    private Process? _process;
    private ZipkinRelay? _relay;

    /// <summary>Path of the program; null where it is not installed.</summary>
    public static string? Program { get; } = ProgramOnPath.Find("jaeger-all-in-one");

    /// <summary>Host and port for OTLP/HTTP.</summary>
    public string Address => At(Otlp);

    /// <summary>Starts Jaeger, and waits until it takes spans and answers queries.</summary>
    public async Task StartAsync()
    {
        using Process helping =
            Process.Start(new ProcessStartInfo(Program!, "--help") { RedirectStandardOutput = true, UseShellExecute = false })!;
        string help = await helping.StandardOutput.ReadToEndAsync();
        bool hasOtlp = help.Contains($"--{Otlp} ", StringComparison.Ordinal);
        string[] arguments =
        [
            .. PortFlags.Where(f => help.Contains($"--{f} ", StringComparison.Ordinal)).Select(f => $"--{f}={At(f)}"),
            .. hasOtlp ? ["--collector.otlp.enabled=true"] : Array.Empty<string>(),
        ];
        _process = Process.Start(new ProcessStartInfo(Program!, arguments) { RedirectStandardError = true, UseShellExecute = false })!;
        _process.ErrorDataReceived += (_, line) => _output.Enqueue(line.Data);
        _process.BeginErrorReadLine();
        using CancellationTokenSource deadline = new(TimeSpan.FromMinutes(2));
        using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(100));
        while (!_output.Any(l => l?.Contains("\"status\":\"ready\"", StringComparison.Ordinal) == true))
        {
            Assert.False(_process.HasExited, string.Join('\n', _output));
            await pause.WaitForNextTickAsync(deadline.Token);
        }
        if (!hasOtlp)
            _relay = await ZipkinRelay.StartAsync(IPEndPoint.Parse(Address), new Uri($"http://{At(Zipkin)}/api/v2/spans"));
    }

    /// <summary>Asks the query API for a trace. Returns no spans if Jaeger does not know it.</summary>
    public async Task<List<JaegerSpan>> SpansAsync(string traceId)
    {
        using HttpResponseMessage reply = await _client.GetAsync($"http://{At(Query)}/api/traces/{traceId}");
        if (reply.StatusCode == HttpStatusCode.NotFound)
            return [];
        string text = await reply.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        JsonNode trace = Assert.Single(JsonNode.Parse(text)!["data"]!.AsArray())!;
        return [.. trace["spans"]!.AsArray().Select(s => new JaegerSpan(
            (string)trace["processes"]![(string)s!["processID"]!]!["serviceName"]!, (string)s["operationName"]!, (string)s["spanID"]!,
            (string?)s["references"]!.AsArray().SingleOrDefault()?["spanID"],
            DateTimeOffset.UnixEpoch.AddMicroseconds((long)s["startTime"]!), TimeSpan.FromMicroseconds((long)s["duration"]!)))];
    }

    public async ValueTask DisposeAsync()
    {
        if (_relay is not null)
            await _relay.DisposeAsync();
        if (_process is not null)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
            _process.Dispose();
        }
        _client.Dispose();
    }

    private string At(string flag) => $"127.0.0.1:{_firstPort + Array.IndexOf(PortFlags, flag)}";
}

/// <summary>A span as Jaeger reports it.</summary>
internal sealed record JaegerSpan(string Node, string Name, string Id, string? Parent, DateTimeOffset Start, TimeSpan Duration);
