using Aurigraph.Storage.States;

namespace Aurigraph.Benchmarks.Stores;

/// <summary>The state store, with a row per account.</summary>
/// <param name="accounts">Number of accounts.</param>
/// <param name="rowSize">Size of a row, bytes.</param>
internal sealed class RowStore(long accounts, int rowSize)
{
    private readonly byte[] _keys = new byte[AccountKey.Size];
    private readonly byte[] _row = new byte[rowSize];
    private RocksDatabase? _database;

    public IDisposable Open(string folder, StateStoreSettings settings) => _database = RocksDatabase.Open(folder, settings);

    public void Write(IReadOnlyList<long> changed)
    {
        foreach (long account in changed)
        {
            AccountKey.Write(_keys, 0, account);
            AccountRow.Write(_row, account, 1_000_000 - (account * 7_919 % 1_000));
            _database!.Put(_keys.AsSpan(0, AccountKey.Size), _row);
        }
        _database!.Commit(isSynced: false);
    }

    /// <summary>Waits until merging is complete.</summary>
    public void AwaitMerging() => CompactionWait.Await(_database!.Property);

    /// <summary>Looks up accounts; may be called by several threads at once.</summary>
    public LookupCost LookOnThread(ReadOnlySpan<long> looked)
    {
        byte[] keys = new byte[looked.Length * AccountKey.Size];
        Span<long> balances = stackalloc long[looked.Length];
        for (int i = 0; i < looked.Length; i++)
            AccountKey.Write(keys.AsSpan(i * AccountKey.Size), 0, looked[i]);
        LookupCost cost = _database!.ReadNumbers(keys.AsSpan(0, looked.Length * AccountKey.Size), AccountKey.Size, balances, absent: -1);
        if (balances.Contains(-1))
            throw new InvalidOperationException($"The store lost one of the {accounts} accounts written.");
        return cost;
    }
}
