using System.Threading.Channels;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.V11;
using Grpc.Core;
using Refusal = Aurigraph.Live.Endpoints.Replies.Refusal;

namespace Aurigraph.Live.Grpc;

/// <summary>The results of one stream of batches, on their way to the client. The node's loop adds them and never waits. The queue is
/// bounded all the same: no batch is read while it is long, and an open transfer adds at most two results. Thread-safe.</summary>
internal sealed class BatchAnswers
{
    /// <summary>So many results fit into a message of the size that the node itself accepts, even if all are refusals.</summary>
    private const int PerMessage = 256;

    private const int WaitingMax = 4 * PerMessage;

    private readonly Channel<BatchResult> _waiting = Channel.CreateUnbounded<BatchResult>();
    private readonly Channel<bool> _written = Channel.CreateBounded<bool>(1);

    // Transfers without their last result, and one more while the client may send.
    private long _open = 1;
    private volatile bool _hasDropped;

    /// <summary>Whether the input has ended, and every transfer has had its last result.</summary>
    public bool IsComplete => Interlocked.Read(ref _open) == 0 && !_hasDropped;

    /// <summary>Returns the submitter of some transfers of a batch.</summary>
    public IOutcomeReader Expect(ulong batch, int first, int count)
    {
        Interlocked.Add(ref _open, count);
        return new Part(this, batch, first);
    }

    /// <summary>Answers for transfers that were not admitted.</summary>
    public void Refuse(ulong batch, int first, int count, Refusal refusal) =>
        Add(batch, first, count, new BatchResult { Refused = GrpcMessages.Of(refusal) });

    /// <summary>No more batches follow.</summary>
    public void EndInput() => Settle(1);

    /// <summary>Takes no more results. Those that wait are still written.</summary>
    public void Close() => _waiting.Writer.TryComplete();

    /// <summary>Completes when few results wait for the client.</summary>
    public async ValueTask UntilTakenAsync(CancellationToken cancellation)
    {
        while (_waiting.Reader.Count > WaitingMax)
            await _written.Reader.ReadAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Writes results until the last one, or until <see cref="Close"/>. The server drops a client that stops reading.</summary>
    public async Task WriteAllAsync(IServerStreamWriter<BatchResults> client)
    {
        BatchResults message = new();
        while (await _waiting.Reader.WaitToReadAsync().ConfigureAwait(false))
        {
            while (message.Results.Count < PerMessage && _waiting.Reader.TryRead(out BatchResult? next))
                message.Results.Add(next);
            await client.WriteAsync(message).ConfigureAwait(false);
            message.Results.Clear();
            _written.Writer.TryWrite(true);
        }
    }

    private void Add(ulong batch, int first, int count, BatchResult result)
    {
        (result.Batch, result.First, result.Count) = (batch, (uint)first, (uint)count);
        if (!_waiting.Writer.TryWrite(result))
            _hasDropped = true;
    }

    private void Settle(int count)
    {
        if (Interlocked.Add(ref _open, -count) == 0)
            Close();
    }

    private sealed class Part(BatchAnswers answers, ulong batch, int offset) : IOutcomeReader
    {
        public void OnFinal(int first, int count) => answers.Add(batch, offset + first, count, new BatchResult { Finalized = true });

        public void OnRejected(int first, int count, RejectionReason reason)
        {
            answers.Refuse(batch, offset + first, count, RejectionReplies.Of(reason.ToString().ToLowerInvariant()));
            answers.Settle(count);
        }

        public void OnExecuted(int first, int count, ReadOnlySpan<TransferResult> results)
        {
            for (int from = 0, length; from < count; from += length)
            {
                TransferResult result = results.IsEmpty ? default : results[from];
                int different = results.IsEmpty ? -1 : results[from..].IndexOfAnyExcept(result);
                length = different < 0 ? count - from : different;
                answers.Add(batch, offset + first + from, length, new BatchResult { Executed = GrpcMessages.Of(result) });
            }
            answers.Settle(count);
        }
    }
}
