using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.Experiment;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Live.Tracing;
using Aurigraph.Node.Events;
using Aurigraph.Ordering.Batches;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Microsoft.Extensions.Logging.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live.Tracing;

[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class TracingTests
{
    private static readonly NodeId Origin = NodeId.Business(1);

    [Requires("jaeger-all-in-one")]
    public async Task One_transaction_is_one_trace_across_all_nodes()
    {
        await using JaegerServer jaeger = new();
        await jaeger.StartAsync();
        await using RunningNodes nodes = await SmallNetwork.StartAsync($"live.jaeger.at={jaeger.Address}");
        DateTimeOffset before = DateTimeOffset.UtcNow;

        JsonNode status = await nodes.FinalStatusAsync(Origin, new { fromAddress = 7, toAddress = 8, amount = 1, nonce = 1 });

        string[] expected =
        [
            "business-1 transaction", "business-1 admit", "business-1 batch", "validator order", "validator commit",
            "validator-1 store", "validator-2 store", "validator-3 store", "slim-1 archive",
            .. nodes.Experiment.Deployment.AllNodes.Select(n => $"{n} apply"),
        ];
        List<JaegerSpan> spans = [];
        await nodes.UntilAsync(
            async () => !expected.Except((spans = await jaeger.SpansAsync((string)status["traceId"]!)).Select(StepOf)).Any(),
            "Jaeger has all steps");
        JaegerSpan root = Assert.Single(spans, s => s.Parent is null);
        Assert.Equal("transaction", root.Name);
        Assert.All(spans.Where(s => s != root), s => Assert.Equal(root.Id, s.Parent));
        Assert.All(spans, s => Assert.InRange(s.Start, before.AddSeconds(-5), DateTimeOffset.UtcNow.AddSeconds(5)));
        Assert.InRange(spans.First(s => s.Name == "commit").Duration, TimeSpan.FromMicroseconds(1), root.Duration);

        // Which validator leads is up to the election.
        static string StepOf(JaegerSpan s) => s.Name is "order" or "commit" ? $"{s.Node.Split('-')[0]} {s.Name}" : $"{s.Node} {s.Name}";
    }

    [Theory]
    [InlineData(false, "refused")]
    [InlineData(true, "it does not answer in time")]
    public async Task A_dead_or_hanging_collector_holds_up_neither_consensus_nor_a_stop(bool hangs, string cause)
    {
        int port = FreePorts.Find(1)!.Value;
        using TcpListener collector = new(IPAddress.Loopback, port);
        if (hangs)
            collector.Start(); // The system accepts connections, and nobody reads them.
        await using RunningNodes nodes = await SmallNetwork.StartAsync($"live.jaeger.at=127.0.0.1:{port}");

        int nonce = 0;
        await nodes.UntilAsync(async () =>
        {
            await nodes.FinalizeAsync(Origin, new { fromAddress = 7, toAddress = 8, amount = 1, nonce = ++nonce });
            return hangs ? collector.Pending() : nodes.Log.Any(IsComplaint);
        }, "spans have been sent");
        await nodes.FinalizeAsync(Origin, new { fromAddress = 7, toAddress = 8, amount = 1, nonce = ++nonce });
        await nodes.StopAsync(Origin).WaitAsync(Stuck.After);

        Assert.Contains(cause, Assert.Single(nodes.Log, IsComplaint));

        static bool IsComplaint(string line) => line.StartsWith("business-1: spans are dropped", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_queue_is_bounded_and_a_stop_abandons_a_request_that_hangs()
    {
        using TcpListener collector = new(IPAddress.Loopback, 0);
        collector.Start();
        ManualClock clock = new();
        SpanExport export = new(
            new NodeAddress("127.0.0.1", ((IPEndPoint)collector.LocalEndpoint).Port), Origin, "lab", "0", NullLogger.Instance, clock);
        BatchSpan span = new("apply", Batch(1), default, default);
        export.Add(span);
        using TcpClient hanging = await collector.AcceptTcpClientAsync().WaitAsync(Stuck.After);

        for (int i = 0; i < 5_000; i++)
            export.Add(span);
        Assert.InRange(export.Dropped, 4_000, 4_001);
        Task stopping = export.DisposeAsync().AsTask();
        clock.Advance(TimeSpan.FromSeconds(1)); // The request's own timeout is not reached.

        await stopping.WaitAsync(Stuck.After);
        Assert.Equal(5_001, export.Dropped);
    }

    [Fact]
    public async Task A_request_that_hangs_is_given_up_after_five_seconds()
    {
        using TcpListener collector = new(IPAddress.Loopback, 0);
        collector.Start();
        ManualClock clock = new();
        await using SpanExport export = new(
            new NodeAddress("127.0.0.1", ((IPEndPoint)collector.LocalEndpoint).Port), Origin, "lab", "0", NullLogger.Instance, clock);
        export.Add(new BatchSpan("apply", Batch(1), default, default));
        using TcpClient hanging = await collector.AcceptTcpClientAsync().WaitAsync(Stuck.After);
        Assert.Equal(0, export.Dropped);

        clock.Advance(TimeSpan.FromSeconds(5));

        await Eventually.HoldsAsync(() => export.Dropped == 1, () => "the span is dropped");
    }

    [Fact]
    public void The_first_hundred_batches_of_an_origin_are_sampled_and_then_one_in_a_hundred()
    {
        List<BatchSpan> spans = [];
        BatchTracer tracer = new(NodeId.Slim(1), spans.Add);
        for (int sequence = 1; sequence <= 350; sequence++)
            tracer.On(new Applied(NodeId.Slim(1), new LogIndex(sequence), Batch(sequence), IsSkipped: false, 0));

        Assert.Equal([.. Enumerable.Range(1, 100), 200, 300], spans.Select(s => (int)s.Batch.Id.Sequence));
        Assert.Equal(spans.Count, spans.DistinctBy(s => BatchTrace.Of(s.Batch).TraceId).Count());
    }

    private static BatchReference Batch(long sequence) => new(new BatchId(Origin, 1, sequence), 7, 1, 250);
}
