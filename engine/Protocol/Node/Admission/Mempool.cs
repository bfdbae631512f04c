using Aurigraph.Units;

namespace Aurigraph.Node.Admission;

/// <summary>Enforces the limits of a node's mempool. A transaction counts from submission until it is final. Pure.</summary>
public sealed class Mempool(OriginSettings settings)
{
    /// <summary>Room for some tens of the largest requests, whatever the scenario expects.</summary>
    private const long SpareBytes = 2_000_000;

    /// <summary>The sizes of a mix hardly ever add up to so many standard deviations above their mean.</summary>
    private const int Deviations = 6;

    private readonly long _capacity = CapacityOf(settings);

    [KeptAtRest(0)]
    private long _bytes;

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
        Math.Min(settings.MempoolTransactions, settings.MempoolBytes.Bytes / settings.MeanBytes);

    /// <summary>The limits count each transaction at the mean size. This says whether the real bytes would stay close to that count, so
    /// that clients cannot fill the memory with large calls. An empty mempool takes any.</summary>
    /// <param name="count">The number of further transactions.</param>
    /// <param name="bytes">Their size.</param>
    public bool HasRoomForSizes(long count, long bytes)
    {
        if (Transactions == 0 || bytes <= count * settings.MeanBytes)
            return true;
        double expected = (Transactions + count) * settings.MeanBytes;
        double byChance = Deviations * (settings.LargestBytes + Math.Sqrt(expected * settings.LargestBytes));
        return _bytes + bytes <= expected + byChance + SpareBytes;
    }

    /// <summary>Adds transactions, which have so many bytes.</summary>
    public void Take(long count, long bytes) => (Transactions, _bytes) = (Transactions + count, _bytes + bytes);

    /// <summary>Removes transactions, which have so many bytes.</summary>
    public void Free(long count, long bytes) => Take(-count, -bytes);
}
