using Aurigraph.Experiment;

namespace Aurigraph.Live.Intake;

/// <summary>Counts the memory of a node's gRPC calls: their buffers, and the results that wait for their clients. They borrow it from
/// the room of open transactions. Thread-safe.</summary>
/// <param name="limit">The bytes that streams may hold together; positive.</param>
/// <param name="transactions">The open transactions that would fit into these bytes.</param>
public sealed class CallMemory(long limit, long transactions)
{
    /// <summary>What a call of <c>SubmitBatches</c> holds at most, in bytes: a batch with its due times, the next one in the window of
    /// HTTP/2, a message of results, and the first results that wait.</summary>
    public const int BatchStreamBytes = 300_000;

    /// <summary>The same for <c>SubmitStream</c>, whose 500 results take about 1,000 bytes each.</summary>
    public const int SingleStreamBytes = 600_000;

    /// <summary>What a call of <c>Submit</c> holds beside the copies of its transaction.</summary>
    private const int CallBytes = 8_000;

    private const int TransactionCopies = 3;

    private long _held;

    /// <summary>Whether waiting results have taken more than there is. Streams must then hold back.</summary>
    public bool IsOverdrawn => Interlocked.Read(ref _held) > limit;

    /// <summary>How many fewer transactions the node may hold because of its calls.</summary>
    public long DisplacedTransactions => (long)(transactions * Math.Min(1, (double)Interlocked.Read(ref _held) / limit));

    /// <summary>How many calls of <c>SubmitBatches</c> fit at a time.</summary>
    public long BatchStreamsMax => limit / BatchStreamBytes;

    /// <summary>The memory for the calls of a node with a budget.</summary>
    public static CallMemory Of(ProcessBudget budget) => new(budget.Calls.Bytes, budget.OpenTransactions / ProcessBudget.RoomPerCalls);

    /// <summary>Memory that refuses nothing.</summary>
    public static CallMemory Unlimited() => new(long.MaxValue / 2, transactions: 0);

    /// <summary>Takes the memory of a stream until the result is disposed of; null if it does not fit.</summary>
    public IDisposable? TryOpenStream(int bytes) => TryTake(bytes, limit);

    /// <summary>The same for a call with one transaction of a size in bytes. Such calls are short, and may exceed the limit by a
    /// quarter, so that streams cannot lock them out.</summary>
    public IDisposable? TryOpenCall(int size) => TryTake(CallBytes + (TransactionCopies * size), limit + (limit / 4));

    /// <summary>Counts bytes that cannot be refused, or gives them back if the number is negative.</summary>
    public void Add(long bytes) => Interlocked.Add(ref _held, bytes);

    private Taken? TryTake(long bytes, long most)
    {
        if (Interlocked.Add(ref _held, bytes) <= most)
            return new Taken(this, bytes);
        Add(-bytes);
        return null;
    }

    private sealed class Taken(CallMemory memory, long bytes) : IDisposable
    {
        public void Dispose() => memory.Add(-bytes);
    }
}
