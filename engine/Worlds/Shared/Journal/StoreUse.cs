namespace Aurigraph.Worlds.Journal;

/// <summary>Look-ups of a node in its state store, and the reads from files that they caused. All 0 if balances are in memory.</summary>
/// <param name="Applied">Number of applied transactions.</param>
/// <param name="Lookups">Number of accounts looked up. Counts an account once per batch, and not at all if it has just changed.</param>
/// <param name="DataBlocks">Number of data blocks read from files.</param>
/// <param name="OtherBlocks">Number of index and filter blocks read from files.</param>
/// <param name="BlockBytes">Size of all these blocks in the files, in bytes.</param>
public readonly record struct StoreUse(long Applied, long Lookups, long DataBlocks, long OtherBlocks, long BlockBytes)
{
    /// <summary>Number of accounts that a transaction refers to: payer and payee.</summary>
    public const int AccountsPerTransaction = 2;

    /// <summary>Share of the account references in transactions that needed no read of a data block. Null if nothing was looked
    /// up.</summary>
    public double? HitRatio => Lookups == 0 || Applied == 0 ? null : 1 - ((double)DataBlocks / (AccountsPerTransaction * Applied));

    /// <summary>Blocks read from files per transaction. Null if nothing was looked up.</summary>
    public double? ReadsPerTransaction => Lookups == 0 || Applied == 0 ? null : (double)(DataBlocks + OtherBlocks) / Applied;

    /// <summary>Combines each count with that of another value.</summary>
    public StoreUse With(StoreUse other, Func<long, long, long> combine) => new(
        combine(Applied, other.Applied), combine(Lookups, other.Lookups), combine(DataBlocks, other.DataBlocks),
        combine(OtherBlocks, other.OtherBlocks), combine(BlockBytes, other.BlockBytes));

    /// <summary>Adds the counts.</summary>
    public static StoreUse operator +(StoreUse a, StoreUse b) => a.With(b, (x, y) => x + y);
}
