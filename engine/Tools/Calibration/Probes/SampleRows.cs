using Aurigraph.Storage.States;

namespace Aurigraph.Calibration.Probes;

/// <summary>Rows of accounts as nodes write them to the state store: of the default size, with content that does not compress.</summary>
internal static class SampleRows
{
    /// <summary>Size of an account including its key, bytes; the default of scenarios.</summary>
    public const int AccountBytes = 125;

    private const long InitialBalance = 1_000_000;
    private const int RowsPerCommit = 10_000;

    /// <summary>Writes accounts in order of their numbers.</summary>
    /// <param name="database">The database to write to.</param>
    /// <param name="from">The number of the first account.</param>
    /// <param name="count">How many accounts.</param>
    /// <param name="every">Distance between their numbers; 1 for consecutive accounts.</param>
    /// <param name="rowBytes">The size of a row with its key.</param>
    public static void Write(RocksDatabase database, long from, int count, int every = 1, int rowBytes = AccountBytes)
    {
        byte[] key = new byte[AccountKey.Size];
        byte[] row = new byte[rowBytes - AccountKey.Size];
        for (int i = 0; i < count; i++)
        {
            long account = from + ((long)i * every);
            AccountKey.Write(key, 0, account);
            AccountRow.Write(row, account, InitialBalance + i);
            database.Put(key, row);
            if ((i + 1) % RowsPerCommit == 0)
                database.Commit(isSynced: false);
        }
        database.Commit(isSynced: false);
    }
}
