namespace Aurigraph.Node.Admission;

/// <summary>Enforces the limits of a node's mempool. A transaction counts from submission until it is final. Pure.</summary>
public sealed class Mempool(OriginSettings settings)
{
    private readonly long _capacity = CapacityOf(settings);

    /// <summary>The number of transactions held.</summary>
    public long Transactions { get; private set; }

    /// <summary>How many more transactions fit.</summary>
    public long FreeTransactions => _capacity - Transactions;

    /// <summary>Whether no transaction fits. New ones are then refused at once.</summary>
    public bool IsFull => FreeTransactions <= 0;

    /// <summary>Whether it is more than half full, which it is not while the node keeps up with its clients.</summary>
    public bool IsCrowded => Transactions > FreeTransactions;

    /// <summary>The transactions that fit into the empty mempool of a node.</summary>
    public static long CapacityOf(OriginSettings settings) =>
        Math.Min(settings.MempoolTransactions, settings.MempoolBytes.Bytes / settings.TransactionBytes);

    /// <summary>Adds transactions.</summary>
    public void Take(long count) => Transactions += count;

    /// <summary>Removes transactions.</summary>
    public void Free(long count) => Transactions -= count;
}
