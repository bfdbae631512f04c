using Aurigraph.Applications.Records;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States.Keyed;
using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>Writes the state that an application sets up to a database without a checkpoint, in bounded memory. Accounts get rows, which
/// the store then converts to its own layout. The last write makes all of it the checkpoint of entry 0. After a crash before that write,
/// the next start begins again.</summary>
internal sealed class GenesisWriter : IStateWriter
{
    private const int BytesPerCommit = 1 << 20;

    private readonly IKeyValueDatabase _database;
    private readonly RowWriter _rows;
    private readonly int _bytesPerCommit;
    private long _stagedBytes;
    private bool _hasFilledCommit;

    private GenesisWriter(StoreAccess store, int rowSize, int width)
    {
        NodeConstants constants = store.Folder.Machine.Constants;
        (_database, _rows) = (store.Database, new RowWriter(store.Database, rowSize, width, constants));
        _bytesPerCommit = constants.Of(NodeConstant.RowCommitBytes, BytesPerCommit);
    }

    /// <summary>Runs the set-up. Nothing else may use the database meanwhile.</summary>
    /// <exception cref="StorageException">The set-up has thrown, or the database cannot be written.</exception>
    public static void Run(StoreAccess store, StoredApplication application)
    {
        (IKeyValueDatabase database, StateStoreSettings settings) = (store.Database, store.Settings);
        AccountSettings accounts = settings.AccountsOnDisk ?? application.Accounts with { HasNonces = false };
        int rowSize = AccountRow.SizeOf(accounts, settings.AccountsOnDisk is null ? 0 : settings.RowSize);
        BalanceLayout.DropRows(database, RecordKey.First, RecordKey.End);
        BalanceLayout.Rows(database, store.Folder, accounts, rowSize, settings.AccountsOnDisk is null ? 0 : settings.RowsAtStart);
        var writer = new GenesisWriter(store, rowSize, accounts.Width);
        try
        {
            application.Genesis!.WriteTo(writer);
        }
        catch (ApplicationSetUpException failure)
        {
            throw new StorageException(store.Folder, failure.Message, "Correct the method, or change `workload.records.existing`", failure);
        }
        database.Commit(isSynced: false);
        // Otherwise the first load would pay for merging the whole set-up.
        if (writer._hasFilledCommit)
            database.Merge();
        new BalanceMark(0, accounts, HashOfRows(database, accounts)).Put(database);
        DatabaseStateStore.Stage(database, LedgerState.Empty with { Records = RecordCursor.TotalsIn(database) }, []);
        database.Commit(isSynced: true);
    }

    /// <inheritdoc/>
    public void SetAccount(int account, long value) => _rows.Put(0, account, new AccountValue(value));

    /// <inheritdoc/>
    public void PutRecord(string key, ReadOnlySpan<byte> value)
    {
        _database.Put(RecordKey.Of(0, key), value);
        _stagedBytes += key.Length + value.Length;
        if (_stagedBytes < _bytesPerCommit)
            return;
        (_stagedBytes, _hasFilledCommit) = (0, true);
        _database.Commit(isSynced: false);
    }

    private static ulong HashOfRows(IKeyValueReader database, AccountSettings accounts)
    {
        ulong hash = 0;
        database.Visit(AccountKey.Of(0, 0), AccountKey.EndOf(0), (key, row) =>
        {
            hash += BalanceHash.Of(accounts, AccountKey.AccountOf(key), AccountRow.BalanceOf(row));
            return true;
        });
        return hash;
    }
}
