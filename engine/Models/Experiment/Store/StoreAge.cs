namespace Aurigraph.Experiment;

/// <summary>What a new state store has written since its initial rows. The default stands for a store that has written nothing.
/// <para>A new store has each row once, and empty write buffers. Until its first flush, the buffers therefore answer fewer lookups than in
/// the long run. And until its upper levels have filled, the cache is shared by fewer blocks, and answers more.</para></summary>
/// <param name="BufferedTransactions">The transactions whose changes are in the write buffer.</param>
/// <param name="BufferedBytes">The bytes of the write buffer that are in use.</param>
/// <param name="Flushes">How often the write buffer was flushed.</param>
/// <param name="FlushedBytes">The bytes of the rows in these flushes, before compression.</param>
public readonly record struct StoreAge(double BufferedTransactions, double BufferedBytes, int Flushes, double FlushedBytes)
{
    /// <summary>The age after a checkpoint.</summary>
    /// <param name="store">The store.</param>
    /// <param name="transactions">The transactions of the checkpoint; not negative.</param>
    /// <param name="otherBytes">What it writes beside its rows. At a low rate, that fills the buffer faster than the rows do.</param>
    public StoreAge After(StoreModel store, double transactions, long otherBytes)
    {
        ArgumentNullException.ThrowIfNull(store);
        double buffered = BufferedTransactions + transactions;
        double bytes = BufferedBytes + (store.ChangedBytes(transactions) * store.BufferedPerByte) + otherBytes;
        return bytes < store.FlushBytes ? this with { BufferedTransactions = buffered, BufferedBytes = bytes }
            : new StoreAge(0, 0, Flushes + 1, FlushedBytes + store.ChangedBytes(buffered));
    }
}
