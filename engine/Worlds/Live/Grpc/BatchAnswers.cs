using System.Threading.Channels;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Grpc.Core;
using Refusal = Aurigraph.Live.Endpoints.Replies.Refusal;

namespace Aurigraph.Live.Grpc;

/// <summary>The results of one stream of batches, on their way to the client. The node's loop adds them and never waits. The queue is
/// bounded all the same: no transfer is taken while it is long, and an open transfer adds at most two results. Thread-safe.</summary>
/// <param name="memory">Counts the results that wait.</param>
internal sealed class BatchAnswers(CallMemory memory) : IDisposable
{
    /// <summary>So many results fit into a message of the size that the node itself accepts, even if all are refusals.</summary>
    private const int PerMessage = 200;

    /// <summary>A stream takes no transfers while more bytes of results wait.</summary>
    private const int WaitingBytesMax = 64_000;

    /// <summary>A result in a message, as an object and in the server's buffer; an estimate.</summary>
    private const int WrittenResultBytes = 150;

    private readonly Channel<News> _waiting = Channel.CreateUnbounded<News>();
    private readonly Channel<bool> _written = Channel.CreateBounded<bool>(1);
    private readonly Lock _gate = new();
    private long _waitingBytes;
    private bool _isDisposed;

    // Transfers without their last result, and one more while the client may send.
    private long _open = 1;
    private volatile bool _hasDropped;

    /// <summary>Whether the input has ended, and every transfer has had its last result.</summary>
    public bool IsComplete => Interlocked.Read(ref _open) == 0 && !_hasDropped;

    /// <summary>Open transfers become results that nobody can refuse. So while the node is short of memory for them, a stream has only
    /// one batch under way.</summary>
    private bool HasRoom => memory.IsOverdrawn
        ? Interlocked.Read(ref _open) <= 1 && Interlocked.Read(ref _waitingBytes) == 0
        : Interlocked.Read(ref _waitingBytes) <= WaitingBytesMax;

    /// <summary>Returns the submitter of some transfers of a batch.</summary>
    public IOutcomeReader Expect(ulong batch, int first, int count)
    {
        Interlocked.Add(ref _open, count);
        return new Part(this, batch, first);
    }

    /// <summary>Answers for transfers that were not admitted.</summary>
    public void Refuse(ulong batch, int first, int count, Refusal refusal) => Add(new News(batch, first, count) { Refusal = refusal });

    /// <summary>No more batches follow.</summary>
    public void EndInput() => Settle(1);

    /// <summary>Takes no more results. Those that wait are still written.</summary>
    public void Close() => _waiting.Writer.TryComplete();

    /// <summary>Completes when the stream may take more transfers.</summary>
    public async ValueTask UntilTakenAsync(CancellationToken cancellation)
    {
        while (!HasRoom)
            await _written.Reader.ReadAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Writes results until the last one, or until <see cref="Close"/>. The server drops a client that stops reading.</summary>
    public async Task WriteAllAsync(IServerStreamWriter<BatchResults> client)
    {
        BatchResults message = new();
        while (await _waiting.Reader.WaitToReadAsync().ConfigureAwait(false))
        {
            long bytes = 0;
            while (message.Results.Count < PerMessage && _waiting.Reader.TryRead(out News? next))
            {
                bytes += next.Bytes;
                for (int from = 0; from < Math.Max(1, next.Count); from += Math.Max(1, (int)message.Results[^1].Count))
                {
                    if (message.Results.Count == PerMessage)
                        await WriteAsync(client, message).ConfigureAwait(false);
                    message.Results.Add(next.ResultAt(from));
                }
            }
            await WriteAsync(client, message).ConfigureAwait(false);
            Count(-bytes);
            _written.Writer.TryWrite(true);
        }
    }

    /// <summary>Drops the results that wait. Open transfers may keep this object alive for long after the call.</summary>
    public void Dispose()
    {
        Close();
        lock (_gate)
        {
            memory.Add(-_waitingBytes);
            _isDisposed = true;
        }
        while (_waiting.Reader.TryRead(out _))
            _hasDropped = true;
    }

    private async Task WriteAsync(IServerStreamWriter<BatchResults> client, BatchResults message)
    {
        int bytes = message.Results.Count * WrittenResultBytes;
        Count(bytes);
        await client.WriteAsync(message).ConfigureAwait(false);
        Count(-bytes);
        message.Results.Clear();
    }

    private void Add(News news)
    {
        Count(news.Bytes);
        if (!_waiting.Writer.TryWrite(news))
            _hasDropped = true;
    }

    private void Count(long bytes)
    {
        lock (_gate)
        {
            if (_isDisposed)
                return;
            Interlocked.Add(ref _waitingBytes, bytes);
            memory.Add(bytes);
        }
    }

    private void Settle(int count)
    {
        long open = Interlocked.Add(ref _open, -count);
        if (open == 0)
            Close();
        else if (open == 1)
            _written.Writer.TryWrite(true); // The last result may have been written already.
    }

    /// <summary>What has happened to consecutive transfers: they are refused, executed, or else final. Outcomes that alternate take two
    /// bytes each here, and become messages only when the client takes them.</summary>
    private sealed record News(ulong Batch, int First, int Count)
    {
        private const int ObjectBytes = 112;
        private const int RefusalBytes = 300;
        private const int ResultBytes = 2;

        public Refusal? Refusal { get; init; }

        /// <summary>One for each transfer, or one for all; null unless they are executed.</summary>
        public TransferResult[]? Results { get; init; }

        public LogIndex Index { get; init; }

        public int Bytes => ObjectBytes + (Refusal is null ? 0 : RefusalBytes) + (ResultBytes * (Results?.Length ?? 0));

        /// <summary>The result of a transfer, and of all that follow it with the same result.</summary>
        public BatchResult ResultAt(int from)
        {
            BatchResult result = new() { Batch = Batch, First = (uint)(First + from), Count = (uint)(Count - from) };
            if (Refusal is not null)
                result.Refused = GrpcMessages.Of(Refusal);
            else if (Results is null)
                result.Finalized = true;
            else
                result.Executed = GrpcMessages.Of(Results[from], Index);
            if (Results?.AsSpan(from).IndexOfAnyExcept(Results[from]) is > 0 and int alike)
                result.Count = (uint)alike;
            return result;
        }
    }

    private sealed class Part(BatchAnswers answers, ulong batch, int offset) : IOutcomeReader
    {
        public void OnFinal(int first, int count) => answers.Add(new News(batch, offset + first, count));

        public void OnRejected(int first, int count, RejectionReason reason)
        {
            answers.Refuse(batch, offset + first, count, RejectionReplies.Of(reason));
            answers.Settle(count);
        }

        public void OnExecuted(int first, int count, ReadOnlySpan<TransferResult> results, LogIndex index)
        {
            TransferResult head = results.IsEmpty ? default : results[0];
            TransferResult[] kept = results.ContainsAnyExcept(head) ? results.ToArray() : [head];
            answers.Add(new News(batch, offset + first, count) { Results = kept, Index = index });
            answers.Settle(count);
        }
    }
}
