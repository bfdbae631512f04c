using System.Collections.Concurrent;
using System.Net.Http;
using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Speaks <c>grpc-batch</c>: one call of <c>SubmitBatches</c>.</summary>
internal sealed class BatchChannel(PublicEndpoint endpoint, IChannelEvents events, GrpcChannel grpc)
    : PublicChannel(endpoint, events, grpc, ClientTraffic.Fitting(ClientProtocol.GrpcBatch, endpoint.Size))
{
    /// <summary>A node ends a stream after a minute of silence.</summary>
    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(20);

    private readonly V11.Transactions.TransactionsClient _client = new(grpc);

    // By their number in the stream. The node's room bounds them.
    private readonly ConcurrentDictionary<ulong, SentBatch> _open = new();

    /// <summary>An empty stream ends with OK only if the node knows the call and accepts the token.</summary>
    protected override async Task GreetAsync(CancellationToken ends)
    {
        using AsyncDuplexStreamingCall<Batch, BatchResults> call = _client.SubmitBatches(cancellationToken: ends);
        await call.RequestStream.CompleteAsync().ConfigureAwait(false);
        await call.ResponseStream.MoveNext(ends).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    protected override Task[] StartWorkers(CancellationToken ends)
    {
        // Cancelling the call frees it.
        AsyncDuplexStreamingCall<Batch, BatchResults> call = _client.SubmitBatches(cancellationToken: ends);
        return [SendAsync(call.RequestStream, ends), ReadAsync(call.ResponseStream), KeepAliveAsync(ends)];
    }

    private async Task SendAsync(IClientStreamWriter<Batch> batches, CancellationToken ends)
    {
        for (ulong number = 0; ; number++)
        {
            Message next = await NextAsync(worker: 0, ends).ConfigureAwait(false);
            if (!next.Due.IsEmpty)
                _open[number] = new SentBatch(next.Number, next.First) { Open = next.Due.Length };
            Batch batch = new()
            {
                Transactions = UnsafeByteOperations.UnsafeWrap(next.Content),
                Due = ByteString.CopyFrom(MemoryMarshal.AsBytes(next.Due.Span)),
            };
            await batches.WriteAsync(batch, CancellationToken.None).ConfigureAwait(false);
        }
    }

    private async Task KeepAliveAsync(CancellationToken ends)
    {
        using PeriodicTimer timer = new(KeepAlive);
        while (await timer.WaitForNextTickAsync(ends).ConfigureAwait(false))
        {
            if (_open.IsEmpty)
                Enqueue(default);
        }
    }

    private async Task ReadAsync(IAsyncStreamReader<BatchResults> answers)
    {
        while (await answers.MoveNext(CancellationToken.None).ConfigureAwait(false))
        {
            foreach (BatchResult result in answers.Current.Results.Where(r => r.Finalized || r.Refused is not null))
                Settle(result);
        }
    }

    private void Settle(BatchResult result)
    {
        RejectionReason? rejected = result.Refused is not { } refusal ? null
            : PublicEndpoint.ReasonOf(refusal.Reason) ?? throw new HttpRequestException($"{refusal.Error}; expected {refusal.Expected}");
        SentBatch sent = _open[result.Batch];
        Events.Settle(sent.Number, sent.First + (int)result.First, (int)result.Count, rejected);
        sent.Open -= (int)result.Count;
        if (sent.Open == 0)
            _open.TryRemove(result.Batch, out _);
    }

    private sealed record SentBatch(long Number, int First)
    {
        public int Open { get; set; }
    }
}
