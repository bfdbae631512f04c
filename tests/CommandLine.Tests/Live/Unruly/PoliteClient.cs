using System.Collections.Concurrent;
using System.Net.Http;
using System.Net.Http.Json;
using Aurigraph.Applications.Mixes;
using Aurigraph.CommandLine.Tests.Hosting;
using Aurigraph.CommandLine.Tests.Live.Grpc;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>Asks nodes at a steady pace, reads every reply at once, and never asks twice. Counts what becomes of its requests.</summary>
/// <param name="nodes">The ports of the nodes. One of them admits transactions.</param>
internal sealed class PoliteClient(IReadOnlyList<NodePorts> nodes) : IDisposable
{
    public const string Answered = "answered";

    private const int CallsPerBatch = 20;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = Patience };
    private readonly GrpcClient _grpc = new(nodes.Single(node => node.Grpc is not null).Grpc!.Value);

    // Above the nonces that were used before, so that no call is a duplicate.
    private long _nonce = 1_000;

    /// <summary>How often each kind of request has had each outcome.</summary>
    public ConcurrentDictionary<(string Request, string Outcome), int> Outcomes { get; } = [];

    private static DateTime Deadline => DateTime.UtcNow + Patience;

    /// <summary>Sends 200 calls a second in batches, and changes a large record once a second. Reads beside that.</summary>
    public Task RunAsync(CancellationToken stop) => Task.WhenAll(
    [
        RepeatAsync("batch of calls", 10, SubmitBatchAsync, stop),
        RepeatAsync("large change over HTTP", 1, turn => PostAsync(Shelf.Large(turn % Shelf.LargeCount)), stop),
        RepeatAsync("small record over gRPC", 5, turn => CallAsync(Shelf.Small(turn % Shelf.SmallCount), Shelf.SmallBytes), stop),
        RepeatAsync("large record over gRPC", 1, turn => CallAsync(Shelf.Large(turn % Shelf.LargeCount), Shelf.LargeBytes), stop),
        RepeatAsync("readiness", 5, turn => GetAsync(turn, "/q/health/ready"), stop),
        RepeatAsync("small record over HTTP", 5, turn => GetAsync(turn, ServedRecords.PathOf(Shelf.Small(turn % Shelf.SmallCount))), stop),
        RepeatAsync("large record over HTTP", 1,
            turn => GetAsync(turn, ServedRecords.PathOf(Shelf.Large(turn / 2 % Shelf.LargeCount))), stop),
    ]);

    public void Dispose()
    {
        _http.Dispose();
        _grpc.Dispose();
    }

    /// <summary>A late answer does not delay the next request.</summary>
    private async Task RepeatAsync(string request, int perSecond, Func<int, Task> ask, CancellationToken stop)
    {
        using PeriodicTimer pace = new(TimeSpan.FromSeconds(1.0 / perSecond));
        List<Task> asked = [];
        while (await pace.WaitForNextTickAsync(CancellationToken.None) && !stop.IsCancellationRequested)
            asked.Add(CountAsync(request, ask(asked.Count)));
        await Task.WhenAll(asked);
    }

    private async Task CountAsync(string request, Task answer)
    {
        string outcome = await Record.ExceptionAsync(() => answer) switch
        {
            null => Answered,
            RpcException refusal => $"{refusal.StatusCode}: {refusal.Status.Detail}",
            HttpRequestException { StatusCode: { } status } => $"{status}",
            var failure => failure.Message,
        };
        Outcomes.AddOrUpdate((request, outcome), 1, (_, count) => count + 1);
    }

    private async Task GetAsync(int turn, string path)
    {
        using HttpResponseMessage reply = await _http.GetAsync(
            $"http://127.0.0.1:{nodes[turn % nodes.Count].Http}{path}", HttpCompletionOption.ResponseHeadersRead);
        await reply.EnsureSuccessStatusCode().Content.CopyToAsync(Stream.Null);
    }

    private async Task PostAsync(string key)
    {
        using HttpResponseMessage reply = await _http.PostAsJsonAsync(
            $"http://127.0.0.1:{nodes.Single(node => node.Grpc is not null).Http}/api/v11/transactions", new { raw = CallOf(key) });
        reply.EnsureSuccessStatusCode();
    }

    private async Task CallAsync(string key, int bytes) =>
        Assert.Equal(bytes, (await _grpc.Calls.GetRecordAsync(new RecordRequest { Key = key }, deadline: Deadline)).Value.Length);

    private async Task SubmitBatchAsync(int turn)
    {
        byte[] calls =
            [.. Enumerable.Range(turn * CallsPerBatch, CallsPerBatch).SelectMany(n => CallOf(Shelf.Small(n % Shelf.SmallCount)))];
        using AsyncDuplexStreamingCall<Batch, BatchResults> stream = _grpc.Calls.SubmitBatches(deadline: Deadline);
        await stream.RequestStream.WriteAsync(new Batch { Transactions = ByteString.CopyFrom(calls) });
        await stream.RequestStream.CompleteAsync();
        List<BatchResult> results = await stream.ResponseStream.ReadAllAsync().SelectMany(message => message.Results).ToListAsync();
        Assert.Null(results.Find(result => result.Refused is not null)?.Refused.Error);
        Assert.Equal(CallsPerBatch, results.Where(result => result.Executed?.Outcome == Outcome.Applied).Sum(result => result.Count));
    }

    private byte[] CallOf(string key)
    {
        var call = new Applications.Transaction { WriteKeys = new[] { key } };
        byte[] raw = new byte[CallLimits.SizeOf(call)];
        Node.Transactions.Call.Write(raw, call, (ulong)Interlocked.Increment(ref _nonce));
        return raw;
    }
}
