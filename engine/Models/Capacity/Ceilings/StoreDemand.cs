using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Resources that the state store of one node needs per applied transaction, from <see cref="StoreModel"/>.</summary>
/// <param name="CpuNanoseconds">CPU time for account lookups, flushes and compaction, in addition to the cost of applying.</param>
/// <param name="LoggedBytes">Bytes written to the store's own log and synced.</param>
/// <param name="WrittenBytes">Bytes flushed and compacted by background writes.</param>
/// <param name="MergedBytes">Bytes that compaction reads sequentially.</param>
/// <param name="Blocks">Blocks read from disk for accounts that missed the cache.</param>
/// <param name="BlockBytes">Size of one block in bytes.</param>
internal readonly record struct StoreDemand(
    double CpuNanoseconds, double LoggedBytes, double WrittenBytes, double MergedBytes, double Blocks, double BlockBytes)
{
    /// <summary>The demand with checkpoints of a given number of transactions. In a larger checkpoint, more changes hit the same accounts
    /// and are written once.</summary>
    public static StoreDemand Of(StoreModel model, double transactions)
    {
        double shared = model.SharedWrites(transactions);
        double state = model.StateBytesPerTransaction * shared;
        return new StoreDemand(
            model.ReadCpuNsAt(transactions) + (state * (model.MergeCpuPerByteNs + model.FlushCpuPerByteNs)),
            state * model.LoggedPerByte,
            state * model.WriteAmplification,
            state * model.MergedPerByte * model.MergeReadShare,
            model.DiskReadsPerTransaction,
            model.BlockBytesOnDisk);
    }
}
