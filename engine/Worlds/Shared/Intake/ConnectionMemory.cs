using Aurigraph.Experiment;

namespace Aurigraph.Worlds.Intake;

/// <summary>Counts the memory of a node's HTTP and gRPC connections: their objects, buffers, requests and replies. The bytes that a stream
/// has taken from the <see cref="CallMemory"/> are counted there instead. Thread-safe.</summary>
/// <remarks>Bytes arrive without asking, so counting never fails. Whoever finds an <see cref="Excess"/> closes connections.</remarks>
/// <param name="own">The bytes that are set aside for connections; positive.</param>
/// <param name="lent">The bytes that they may borrow beyond that; not negative.</param>
/// <param name="transactions">The open transactions that would fit into the lent bytes; 0 if these come from elsewhere.</param>
public sealed class ConnectionMemory(long own, long lent = 0, long transactions = 0)
{
    private long _held;

    /// <summary>The bytes that connections may hold together.</summary>
    public long Limit => own + lent;

    /// <summary>The bytes that connections hold now.</summary>
    public long Held => Interlocked.Read(ref _held);

    /// <summary>The bytes that are held beyond the limit; negative while there is room.</summary>
    public long Excess => Held - Limit;

    /// <summary>How many fewer transactions the node may hold because of its connections.</summary>
    public long DisplacedTransactions => lent == 0 ? 0 : (long)(transactions * Math.Clamp((double)(Held - own) / lent, 0, 1));

    /// <summary>The memory for the connections of a node with a budget.</summary>
    public static ConnectionMemory Of(ProcessBudget budget) =>
        new(budget.Connections.Bytes, budget.LentToConnections.Bytes, budget.OpenTransactions / ProcessBudget.RoomPerCalls);

    /// <summary>Memory that is never exceeded.</summary>
    public static ConnectionMemory Unlimited() => new(long.MaxValue / 2);

    /// <summary>Counts bytes, or gives them back if the number is negative.</summary>
    public void Add(long bytes) => Interlocked.Add(ref _held, bytes);
}
