using System.Collections.Concurrent;
using System.Net.Http;
using System.Runtime.InteropServices;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Transfer = Aurigraph.Node.Transactions.Transfer;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Speaks <c>grpc-batch</c>, with so many calls of <c>SubmitBatches</c> at a time.</summary>
internal sealed class BatchChannel(PublicEndpoint endpoint, IChannelEvents events, GrpcChannel grpc, int streams)
    : PublicChannel(endpoint, events, grpc, perMessage: int.MaxValue, streams)
{
    /// <summary>A node ends a stream after a minute of silence.</summary>
    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(20);

    private readonly V11.Transactions.TransactionsClient _client = new(grpc);

    // For each stream, by their number in it. The node's room bounds them.
    private readonly ConcurrentDictionary<ulong, SentBatch>[] _open =
        [.. Enumerable.Range(0, streams).Select(_ => new ConcurrentDictionary<ulong, SentBatch>())];

    // For each stream, the places of its transactions in the submission that is being dealt. The driver deals one at a time.
    private readonly List<int>[] _places = [.. Enumerable.Range(0, streams).Select(_ => new List<int>())];
    private long _dealt;

    /// <summary>An empty stream ends with OK only if the node knows the call and accepts the token.</summary>
    protected override async Task GreetAsync(CancellationToken ends)
    {
        using AsyncDuplexStreamingCall<Batch, BatchResults> call = _client.SubmitBatches(cancellationToken: ends);
        await call.RequestStream.CompleteAsync().ConfigureAwait(false);
        await call.ResponseStream.MoveNext(ends).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    protected override Task[] StartWorkers(CancellationToken ends) =>
        [.. Enumerable.Range(0, _open.Length).SelectMany(stream => Start(stream, ends)), KeepAliveAsync(ends)];

    /// <inheritdoc/>
    protected override void Deal(Message submission)
    {
        if (!KeepsPayersTogether)
        {
            foreach (Message batch in Cut(submission))
                Enqueue(batch, _dealt++);
            return;
        }
        Range[] ranges = new TransactionRanges(submission.Content.Span, Size).ToArray();
        for (int place = 0; place < ranges.Length; place++)
            _places[StreamOf(submission.Content.Span[ranges[place]])].Add(place);
        for (int stream = 0; stream < _places.Length; stream++)
        {
            foreach (Message batch in Cut(Pick(submission, ranges, [.. _places[stream]])))
                Enqueue(batch, stream);
            _places[stream].Clear();
        }
    }

    /// <summary>The payers of one node are evenly spaced, so a plain remainder could leave streams empty. This is Knuth's multiplicative
    /// hash.</summary>
    private int StreamOf(ReadOnlySpan<byte> transaction)
    {
        uint hash = unchecked((uint)Transfer.Read(transaction).From * 2_654_435_769);
        return (int)((ulong)hash * (ulong)_open.Length >> 32);
    }

    private static Message Pick(Message submission, Range[] ranges, int[] places)
    {
        ReadOnlySpan<byte> all = submission.Content.Span;
        long[] due = new long[places.Length];
        byte[] content = GC.AllocateUninitializedArray<byte>(places.Sum(place => ranges[place].End.Value - ranges[place].Start.Value));
        for (int i = 0, at = 0; i < places.Length; i++)
        {
            ReadOnlySpan<byte> transaction = all[ranges[places[i]]];
            transaction.CopyTo(content.AsSpan(at));
            at += transaction.Length;
            due[i] = submission.Due.Span[places[i]];
        }
        return submission with { Due = due, Content = content, Places = places };
    }

    private Task[] Start(int stream, CancellationToken ends)
    {
        // Cancelling the call frees it.
        AsyncDuplexStreamingCall<Batch, BatchResults> call = _client.SubmitBatches(cancellationToken: ends);
        return [SendAsync(stream, call.RequestStream, ends), ReadAsync(stream, call.ResponseStream)];
    }

    private async Task SendAsync(int stream, IClientStreamWriter<Batch> batches, CancellationToken ends)
    {
        for (ulong number = 0; ; number++)
        {
            Message next = await NextAsync(stream, ends).ConfigureAwait(false);
            if (!next.Due.IsEmpty)
                _open[stream][number] = new SentBatch(next.Number, next.First, next.Places) { Open = next.Due.Length };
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
            foreach (int stream in Enumerable.Range(0, _open.Length).Where(stream => _open[stream].IsEmpty))
                Enqueue(default, stream);
        }
    }

    private async Task ReadAsync(int stream, IAsyncStreamReader<BatchResults> answers)
    {
        while (await answers.MoveNext(CancellationToken.None).ConfigureAwait(false))
        {
            foreach (BatchResult result in answers.Current.Results.Where(r => r.Finalized || r.Refused is not null))
                Settle(_open[stream], result);
        }
    }

    private void Settle(ConcurrentDictionary<ulong, SentBatch> open, BatchResult result)
    {
        RejectionReason? rejected = result.Refused is not { } refusal ? null
            : PublicEndpoint.ReasonOf(refusal.Reason) ?? throw new HttpRequestException($"{refusal.Error}; expected {refusal.Expected}");
        SentBatch sent = open[result.Batch];
        int first = sent.First + (int)result.First;
        if (sent.Places is null)
            Events.Settle(sent.Number, first, (int)result.Count, rejected);
        else
            Events.Settle(sent.Number, sent.Places.AsSpan(first, (int)result.Count), rejected);
        sent.Open -= (int)result.Count;
        if (sent.Open == 0)
            open.TryRemove(result.Batch, out _);
    }

    private sealed record SentBatch(long Number, int First, int[]? Places)
    {
        public int Open { get; set; }
    }
}
