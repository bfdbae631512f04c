using System.Collections.Concurrent;
using System.Text;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Live.Tracing;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Aurigraph.CommandLine.Tests.Live.Tracing;

/// <summary>The export against a collector on loopback. It sends each second, and at once when it stops.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class SpanExportTests : IDisposable
{
    private static readonly NodeId Origin = NodeId.Business(1);
    private static readonly BatchReference Batch = new(new BatchId(Origin, 1, 5), 7, 3, 750);
    private static readonly BatchSpan Apply = new("apply", Batch, new VirtualTime(2_000_000), new VirtualTime(5_000_000));

    private readonly ConcurrentQueue<List<SentSpan>> _requests = new();
    private readonly SemaphoreSlim _answered = new(0);
    private readonly KeptLog _log = new();
    private readonly ManualClock _clock = new();

    [Fact]
    public async Task Each_node_of_a_process_sends_its_own_spans_with_the_ids_that_all_nodes_derive()
    {
        await using SpanReceiver collector = await CollectorAsync(_ => Task.CompletedTask);
        await using (SpanExport origin = Export(collector), slim = new(collector.Address, NodeId.Slim(1), "lab", "1.2", _log, _clock))
        {
            origin.Add(Apply with { Name = BatchSpan.Root, Transaction = "abc" });
            slim.Add(Apply with { Index = new LogIndex(9) });
            await RequestsAsync(2);
        }

        SentSpan[] spans = [.. _requests.SelectMany(r => r)];
        SentSpan root = Assert.Single(spans, s => s.Name == "transaction"), child = Assert.Single(spans, s => s.Name == "apply");
        var trace = BatchTrace.Of(Batch);
        Assert.Equal((trace.TraceId, trace.RootId, null, 2), (root.TraceId, root.Id, root.Parent, root.Kind));
        Assert.Equal((trace.TraceId, trace.RootId, 1), (child.TraceId, child.Parent, child.Kind));
        Assert.Equal([("aurigraph.batch", $"{Batch.Id}"), ("aurigraph.transaction", "abc"), ("aurigraph.transactions", 3L)],
            Pairs(root.Attributes));
        Assert.Equal([("aurigraph.batch", $"{Batch.Id}"), ("aurigraph.index", 9L)], Pairs(child.Attributes));
        Assert.Equal([("service.name", "slim-1"), ("service.namespace", "lab"), ("service.version", "1.2")], Pairs(child.Resource));
        Assert.Equal(("business-1", "Aurigraph.Live", 3_000_000), (root.Resource["service.name"], root.Scope, root.End - root.Start));
        Assert.Empty(_log.Lines);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(100_000)]
    public async Task Rejected_spans_count_as_dropped_are_not_sent_again_and_their_reason_is_logged_once(int repetitions)
    {
        byte[] body = PartialSuccess(rejected: 1, string.Concat(Enumerable.Repeat("too old\n", repetitions)));
        await using SpanReceiver collector = await CollectorAsync(async response =>
        {
            response.ContentType = "application/x-protobuf";
            await response.Body.WriteAsync(body);
        });
        SpanExport export = Export(collector);

        export.Add(Apply);
        await RequestsAsync(1);
        export.Add(Apply);
        await RequestsAsync(1);
        await export.DisposeAsync();

        Assert.Equal([1, 1], _requests.Select(r => r.Count));
        Assert.Equal(2, export.Dropped);
        Assert.Matches("^Jaeger rejected 1 of 1 spans, so some traces are incomplete: too old.{0,200}$", Assert.Single(_log.Lines));
    }

    [Fact]
    public void No_cut_or_damaged_body_fails_the_export()
    {
        byte[] body = PartialSuccess(rejected: 300, "too old");
        Random random = new(1);

        Assert.All(Enumerable.Range(5, body.Length - 4), length => Assert.Equal(300, CollectorReply.OfSuccess(body[..length]).Rejected));
        for (int i = 0; i < 5_000; i++)
        {
            byte[] damaged = [.. body];
            damaged[random.Next(body.Length)] = (byte)random.Next(256);
            Assert.Null(CollectorReply.OfSuccess(damaged).Failure);
        }
    }

    [Fact]
    public async Task A_busy_collector_gets_the_same_spans_again()
    {
        ConcurrentQueue<int> statuses = new([429, 502, 503, 504]);
        await using SpanReceiver collector = await CollectorAsync(r => Answer(r, statuses.TryDequeue(out int next) ? next : 200, "0"));
        SpanExport export = Export(collector);

        export.Add(Apply);
        await RequestsAsync(5);
        await export.DisposeAsync();

        Assert.Single(_requests.Select(r => Assert.Single(r).Id).Distinct(StringComparer.Ordinal));
        Assert.Equal(0, export.Dropped);
        Assert.Empty(_log.Lines);
    }

    [Theory]
    [InlineData(503, "0", SpanCollector.AttemptsMax)]
    [InlineData(429, "3600", 1)]
    [InlineData(503, "Thu, 01 Jan 2099 00:00:00 GMT", 1)]
    [InlineData(400, "0", 1)]
    public async Task Spans_are_dropped_after_the_last_attempt_at_a_stop_during_the_pause_or_if_the_request_is_wrong(
        int status, string retryAfter, int requests)
    {
        await using SpanReceiver collector = await CollectorAsync(response => Answer(response, status, retryAfter));
        SpanExport export = Export(collector);

        export.Add(Apply);
        await RequestsAsync(requests);
        await Eventually.HoldsAsync(() => export.Dropped > 0 || _clock.HasTimerIn(TimeSpan.FromMinutes(1)), () => "the reply is read");
        Task stopping = export.DisposeAsync().AsTask();
        _clock.Advance(TimeSpan.FromSeconds(1));
        await stopping.WaitAsync(Stuck.After);

        Assert.Equal((requests, 1), (_requests.Count, export.Dropped));
        Assert.Contains($"it answers with status {status}", Assert.Single(_log.Lines), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, 1, 1)]
    [InlineData(null, 4, 8)]
    [InlineData(7, 4, 7)]
    [InlineData(-5, 1, 0)]
    [InlineData(3_600, 1, 60)]
    public void The_pause_is_as_asked_up_to_a_minute_or_else_doubles(int? asked, int attempt, int seconds) => Assert.Equal(seconds,
        new CollectorReply { RetryAfter = asked * TimeSpan.FromSeconds(1) }.PauseAfter(attempt).TotalSeconds);

    public void Dispose() => _answered.Dispose();

    private static Task Answer(HttpResponse response, int status, string retryAfter)
    {
        (response.StatusCode, response.Headers.RetryAfter) = (status, retryAfter);
        return Task.CompletedTask;
    }

    private static (string, object)[] Pairs(Dictionary<string, object> attributes) =>
        [.. attributes.OrderBy(a => a.Key, StringComparer.Ordinal).Select(a => (a.Key, a.Value))];

    private static byte[] PartialSuccess(long rejected, string reason)
    {
        byte[] text = Encoding.UTF8.GetBytes(reason);
        byte[] inner = [0x08, .. Varint(rejected), 0x12, .. Varint(text.Length), .. text];
        return [0x0a, .. Varint(inner.Length), .. inner];
    }

    private static byte[] Varint(long number)
    {
        byte[] bytes = new byte[CodedOutputStream.ComputeInt64Size(number)];
        using CodedOutputStream output = new(bytes);
        output.WriteInt64(number);
        return bytes;
    }

    private SpanExport Export(SpanReceiver collector) => new(collector.Address, Origin, "lab", "1.2", _log, _clock);

    private Task<SpanReceiver> CollectorAsync(Func<HttpResponse, Task> answer) => SpanReceiver.StartAsync(async (spans, response) =>
    {
        _requests.Enqueue(spans);
        await answer(response);
        await response.CompleteAsync();
        _answered.Release();
    });

    private async Task RequestsAsync(int count)
    {
        for (int i = 0; i < count; i++)
            Assert.True(await _answered.WaitAsync(Stuck.After), $"Request {i + 1} of {count} did not come.");
    }

    private sealed class KeptLog : ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = new();

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Lines.Enqueue(formatter(state, exception));
    }
}
