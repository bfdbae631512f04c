namespace Aurigraph.Storage.States;

/// <summary>What lookups read from disk because the cache did not have it; null if the database does not report it.</summary>
/// <param name="DataBlocks">Data blocks read from files.</param>
/// <param name="OtherBlocks">Index and filter blocks read from files.</param>
/// <param name="Bytes">Bytes of all these blocks, as stored.</param>
public readonly record struct LookupCost(long? DataBlocks, long? OtherBlocks, long? Bytes)
{
    /// <summary>Adds two costs.</summary>
    public static LookupCost operator +(LookupCost a, LookupCost b) =>
        new(a.DataBlocks + b.DataBlocks, a.OtherBlocks + b.OtherBlocks, a.Bytes + b.Bytes);
}
