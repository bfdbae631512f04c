using Aurigraph.Experiment;

namespace Aurigraph.Worlds.Intake;

/// <summary>Counts the memory of a node's gRPC calls: their buffers, and the results that wait for their clients. They borrow it from
/// the room of open transactions. Thread-safe.</summary>
/// <param name="limit">The bytes that streams may hold together; positive.</param>
/// <param name="transactions">The open transactions that would fit into these bytes.</param>
public sealed class CallMemory(long limit, long transactions)
{
    /// <summary>The room that a call of <c>SubmitBatches</c> needs to go on however busy it is, in bytes: a batch with its due times, and
    /// a full <see cref="WindowBytes"/> behind it. Waiting results take what is left, and otherwise slow the streams down.</summary>
    public const int BatchStreamBytes = 300_000;

    /// <summary>The largest window that fits into <see cref="BatchStreamBytes"/>. It holds almost three full batches.</summary>
    private const int WindowBytesMax = 180_000;

    /// <summary>Windows can fill before their bytes are counted. This ratio lets 1,000 streams send only twice the limit.</summary>
    private const int WindowsPerLimit = 500;

    /// <summary>What a call of <c>Submit</c> holds beside the copies of its transaction.</summary>
    private const int CallBytes = 8_000;

    private const int TransactionCopies = 3;

    private long _held;

    /// <summary>The part of <see cref="_held"/> that streams hold for themselves and for their requests.</summary>
    private long _ofRequests;

    /// <summary>The bytes that streams may hold together.</summary>
    public long Limit => limit;

    /// <summary>Whether waiting results have taken more than there is. Streams must then hold back.</summary>
    public bool IsOverdrawn => Interlocked.Read(ref _held) > limit;

    /// <summary>How many fewer transactions the node may hold because of its calls.</summary>
    public long DisplacedTransactions => (long)(transactions * Math.Min(1, (double)Interlocked.Read(ref _held) / limit));

    /// <summary>How many calls of <c>SubmitBatches</c> fit at a time, however busy they are.</summary>
    public long BatchStreamsMax => limit / BatchStreamBytes;

    /// <summary>The bytes that a stream of HTTP/2 may send before the node has read them. With the smallest window, a client waits for the
    /// node after every batch, which costs both of them wake-ups.</summary>
    internal int WindowBytes => (int)Math.Clamp(limit / WindowsPerLimit, ClientStreams.WindowBytes, WindowBytesMax);

    /// <summary>The memory for the calls of a node with a budget.</summary>
    public static CallMemory Of(ProcessBudget budget) => new(budget.Calls.Bytes, budget.OpenTransactions / ProcessBudget.RoomPerCalls);

    /// <summary>Memory that refuses nothing.</summary>
    public static CallMemory Unlimited() => new(long.MaxValue / 2, transactions: 0);

    /// <summary>Takes the bytes of a new stream, which gives them back with <see cref="TryResizeStream"/>; false if they do not
    /// fit.</summary>
    public bool TryOpenStream(long bytes) => Interlocked.Read(ref _held) + bytes <= limit && TryResizeStream(bytes);

    /// <summary>Takes more bytes for the requests of a stream, or gives some back if the number is negative; false if they do not fit.
    /// Waiting results are no obstacle, because a client that does not read its results must not end the streams of others.</summary>
    public bool TryResizeStream(long bytes)
    {
        if (!TryAdd(ref _ofRequests, bytes, limit))
            return false;
        Add(bytes);
        return true;
    }

    /// <summary>Takes the memory of a call with one transaction of a size in bytes, until the result is disposed of; null if it does not
    /// fit. Such calls are short, and may exceed the limit by a quarter, so that streams cannot lock them out.</summary>
    public IDisposable? TryOpenCall(int size)
    {
        long bytes = CallBytes + (TransactionCopies * size);
        return TryAdd(ref _held, bytes, limit + (limit / 4)) ? new Taken(this, bytes) : null;
    }

    /// <summary>Counts bytes that cannot be refused, or gives them back if the number is negative.</summary>
    public void Add(long bytes) => Interlocked.Add(ref _held, bytes);

    private static bool TryAdd(ref long sum, long bytes, long most)
    {
        if (Interlocked.Add(ref sum, bytes) <= most || bytes <= 0)
            return true;
        Interlocked.Add(ref sum, -bytes);
        return false;
    }

    private sealed class Taken(CallMemory memory, long bytes) : IDisposable
    {
        public void Dispose() => memory.Add(-bytes);
    }
}
