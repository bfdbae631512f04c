using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>How the cache of a store divides itself among accounts, records, and the filters and indexes of both. Filters and indexes take
/// precedence in up to half of it. Those that do not fit there compete with the rows for the other half.</summary>
/// <param name="AccountShare">The part of the accounts' blocks that it holds, from 0 to 1.</param>
/// <param name="RecordShare">The same for the records.</param>
/// <param name="IndexBlocks">The blocks of filters and indexes that a lookup reads from disk, from 0 to 2.</param>
internal readonly record struct RowCache(double AccountShare, double RecordShare, double IndexBlocks)
{
    /// <summary>Index bytes per block: a key, and the position of the block.</summary>
    private const int IndexEntryBytes = 20;

    /// <summary>The share of a cache in which filters and indexes take precedence.</summary>
    public const double HeldForIndices = 0.5;

    private const int Halvings = 50;

    /// <summary>Divides a cache.</summary>
    /// <param name="bytes">The size of the cache.</param>
    /// <param name="filterBits">The bits of the filters for each row.</param>
    /// <param name="accounts">The accounts.</param>
    /// <param name="records">The records.</param>
    public static RowCache Of(double bytes, int filterBits, CachedRows accounts, CachedRows records)
    {
        double indices = IndexBytes(accounts, filterBits) + IndexBytes(records, filterBits);
        double kept = Math.Min(indices, bytes * HeldForIndices);
        if (bytes >= indices + accounts.Bytes + records.Bytes)
            return new RowCache(1, 1, IndexBlocks: 0);
        double perLookup = filterBits > 0 ? 2 : 1;
        if (kept < indices)
        {
            CachedRows rows = accounts.With(records);
            var others = new CachedRows(indices - kept, StoreModel.BlockBytes, rows.Lookups * perLookup * (1 - (kept / indices)));
            kept += RoomOf(others, rows, bytes - kept);
        }
        double indexBlocks = indices > 0 ? perLookup * (1 - (kept / indices)) : 0;
        double ofAccounts = RoomOf(accounts, records, bytes - kept);
        return new RowCache(ShareOf(accounts, ofAccounts), ShareOf(records, bytes - kept - ofAccounts), indexBlocks);
    }

    /// <summary>The size of the filters and indexes of some rows.</summary>
    public static double IndexBytes(CachedRows rows, int filterBits) => (rows.Bytes / Math.Max(1, rows.RowBytes) * filterBits / 8)
        + (rows.Bytes / Math.Max(StoreModel.BlockBytes, rows.RowBytes) * IndexEntryBytes);

    private static double ShareOf(CachedRows rows, double room) => rows.Bytes > 0 ? Math.Clamp(room / rows.Bytes, 0, 1) : 1;

    /// <summary>The bytes that the first of two sets of rows holds in a cache that is too small for both. A block of either set stays for
    /// the same number of transactions after its last use. For this division, the rows of a set count as equally popular.</summary>
    private static double RoomOf(CachedRows first, CachedRows second, double room)
    {
        if (first.Bytes == 0 || second.Bytes == 0 || first.Lookups == 0 || second.Lookups == 0)
            return first.Lookups == 0 && second.Bytes > 0 ? 0 : Math.Min(room, first.Bytes);
        (double low, double high) = (0, Math.Min(room, first.Bytes));
        for (int i = 0; i < Halvings; i++)
        {
            double middle = (low + high) / 2;
            (low, high) = first.StayFor(middle) < second.StayFor(room - middle) ? (middle, high) : (low, middle);
        }
        return low;
    }
}

/// <summary>Rows that compete for a cache. The default stands for none.</summary>
/// <param name="Bytes">Their size in all levels of the store.</param>
/// <param name="RowBytes">The size of one.</param>
/// <param name="Lookups">How many of them a transaction reads.</param>
internal readonly record struct CachedRows(double Bytes, double RowBytes, double Lookups)
{
    /// <summary>Both sets as one, with the mean size of the rows that are read.</summary>
    public CachedRows With(CachedRows other) => new(Bytes + other.Bytes,
        ((RowBytes * Lookups) + (other.RowBytes * other.Lookups)) / Math.Max(double.Epsilon, Lookups + other.Lookups),
        Lookups + other.Lookups);

    /// <summary>For how many transactions a block must stay, so that the rows take so many bytes of the cache.</summary>
    public double StayFor(double room) => room >= Bytes ? double.PositiveInfinity
        : -DeterministicMath.Log(1 - (room / Bytes)) * Bytes / Math.Max(StoreModel.BlockBytes, RowBytes) / Lookups;
}
