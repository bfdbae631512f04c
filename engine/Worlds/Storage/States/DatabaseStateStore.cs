using System.Runtime.InteropServices;
using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.States.Keyed;
using Aurigraph.Storage.States.Whole;

namespace Aurigraph.Storage.States;

/// <summary>The state of one node in an embedded database: the ledger state under one key, a row for each record, and balances in pages,
/// account by account, or in a file. A checkpoint is one atomic write. A separate thread writes, and combines the checkpoints that wait.
/// </summary>
internal sealed class DatabaseStateStore : IStateStore, IDisposable
{
    private readonly StorePath _folder;
    private readonly IKeyValueDatabase _database;
    private readonly bool _isSynced;
    private readonly StorageCounters _counters;
    private readonly IWriteQueue _writer;
    private readonly StoreAccess _access;
    private readonly DatabaseRecords? _records;
    private readonly DatabaseBalances? _balances;
    private readonly WholeCheckpointStore? _whole;
    private readonly Int128 _setUpGain;

    /// <summary>Creates the store.</summary>
    /// <param name="folder">Its folder.</param>
    /// <param name="database">The database; the store disposes of it.</param>
    /// <param name="settings">Settings of the state store.</param>
    /// <param name="counters">Counts lookups, writes and syncs.</param>
    /// <param name="failed">Called once if the store stops after an error.</param>
    /// <exception cref="StorageException">The stored balances are damaged, or belong to other accounts.</exception>
    public DatabaseStateStore(StorePath folder, IKeyValueDatabase database, StateStoreSettings settings, StorageCounters counters,
        Action<Exception> failed)
    {
        (_folder, _database, _isSynced, _counters) = (folder, database, settings.IsSynced, counters);
        _writer = folder.Machine.NewWriter(StoreThread.StateWriter, new GroupCommit(folder, Commit, failed, counters, settings.Disk));
        _access = new StoreAccess(folder, database, settings, _writer, counters, failed);
        try
        {
            if (settings.Application is { Genesis: not null } application && Recover() is null)
                GenesisWriter.Run(_access, application);
            if (settings.Application is { Genesis: not null, Accounts: { KeepsTotal: true } conserved })
                _setUpGain = GainMark.Keep(database, folder, conserved);
            if (settings.Application is { HasRecords: true, Accounts: var accounts })
                _records = new DatabaseRecords(_access, accounts);
            if (settings.WholeAccounts is not null)
                _whole = new WholeCheckpointStore(_access, _records, failed);
            else
                BalanceLayout.FromWhole(database, folder);
            if (settings.AccountsOnDisk is not null)
                _balances = new DatabaseBalances(_access, _records, _setUpGain);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public bool IsDurable => true;

    /// <inheritdoc/>
    public IBalanceStore? Balances => _balances;

    /// <inheritdoc/>
    public IWholeCheckpoints? Whole => _whole;

    /// <inheritdoc/>
    public IRecordStore? Records => _records;

    /// <summary>The memory that the database holds; null if it does not tell.</summary>
    public StoreMemory? Memory => _database.Memory();

    /// <inheritdoc/>
    /// <exception cref="CorruptStoreException">The stored state is damaged.</exception>
    public LedgerState? Recover() => Recover(_database, _folder);

    /// <inheritdoc cref="NodeStorage.CountRecords"/>
    public RecordTotals CountRecords() => RecordCursor.TotalsIn(_database);

    /// <summary>Reads the state in a database; null if there is none.</summary>
    public static LedgerState? Recover(IKeyValueReader database, string folder)
    {
        if (database.Get(StateKey.Bytes) is not { } bytes)
            return null;
        try
        {
            return LedgerStateCodec.Read(bytes);
        }
        catch (FormatException unread)
        {
            throw new CorruptStoreException(
                folder, 0, $"the state store is damaged: cannot read the checkpoint: {unread.Message}", unread);
        }
    }

    /// <inheritdoc/>
    /// <exception cref="CorruptStoreException">The stored balances are damaged, or belong to other accounts.</exception>
    /// <exception cref="StoreFailedException">They cannot be read, or converted to the layout of the settings.</exception>
    public void ReadAccounts(AccountBook accounts)
    {
        try
        {
            Load(accounts);
        }
        catch (Exception failure) when (StoreFailedException.IsCause(failure))
        {
            throw new StoreFailedException(_folder, $"cannot load the accounts: {failure.Message}", failure);
        }
    }

    private void Load(AccountBook accounts)
    {
        accounts.Expect(_setUpGain);
        bool isWhole = _whole?.TryRead(accounts) ?? false;
        if (!isWhole)
            ReadPages(accounts);
        if (!accounts.IsConserved)
            throw new CorruptStoreException(
                _folder, 0,
                $"the state store is damaged: its balances add up to {accounts.Total}, which is not what the accounts started with");
        if (_whole is null)
            return;
        // Snapshots are read from the file, so a stored state must have one from the start.
        if (!isWhole && Recover() is { } state)
            _whole.Write(state, accounts.Freeze());
        BalanceLayout.DropPages(_database);
    }

    private void ReadPages(AccountBook accounts)
    {
        BalanceLayout.ToPages(_database, _folder, accounts.Settings);
        _database.Visit(PageKey.First, PageKey.End, (key, value) =>
        {
            try
            {
                accounts.LoadPage(PageKey.PageOf(key), value);
                return true;
            }
            catch (ArgumentException unfit)
            {
                throw new CorruptStoreException(
                    _folder, 0, $"the stored balances do not match {accounts.Settings.Count} accounts: {unfit.Message}", unfit);
            }
        });
    }

    /// <summary>Stages a checkpoint.</summary>
    /// <param name="database">The database; its next commit writes the checkpoint.</param>
    /// <param name="state">The state.</param>
    /// <param name="pages">The pages with changed balances.</param>
    public static void Stage(IKeyValueDatabase database, LedgerState state, IReadOnlyList<AccountPage> pages)
    {
        Span<byte> key = stackalloc byte[PageKey.Size];
        foreach (AccountPage page in pages)
        {
            PageKey.Write(key, page.Number);
            database.Put(key, MemoryMarshal.AsBytes(page.Balances.Span));
        }
        database.Put(StateKey.Bytes, LedgerStateCodec.Write(state));
    }

    /// <inheritdoc/>
    /// <remarks>Rows are in the database's own log too until they are flushed.</remarks>
    public long RoomFor(long accountBytes, long recordBytes)
    {
        StateStoreSettings settings = _access.Settings;
        double rowsPerByte = settings.AccountsOnDisk is { } accounts ? (double)settings.RowsAtStart / accounts.Words / sizeof(long) : 0;
        long stored = Math.Max(accountBytes, (long)(accountBytes * rowsPerByte * settings.RowSize)) + recordBytes;
        return stored + Math.Min(stored, (settings.WriteBuffer * settings.WriteBuffers).Bytes);
    }

    /// <inheritdoc/>
    public bool AwaitStaged(long bytes, IActorRef replyTo, object completion)
    {
        IAccountStaging? accounts = ((IStateStore)this).Staging;
        if (accounts is not null)
            accounts.WhenStaged(replyTo, completion);
        else if (_records is not null)
            _writer.Enqueue(new QueuedWrite(() => { }, 0, replyTo, completion));
        return accounts is not null || _records is not null;
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, AccountChanges? changes, long bytes, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() =>
        {
            _records?.StageChanges();
            Stage(_database, state, changes?.Pages ?? []);
        }, bytes, replyTo, completion) { Kind = WriteKind.Checkpoint });

    /// <inheritdoc/>
    public void Restore(LedgerState state, AccountBook? accounts, long bytes, IActorRef replyTo, object completion)
    {
        AccountPage[] pages = accounts is null ? [] : Copy(accounts);
        _writer.Enqueue(new QueuedWrite(() =>
        {
            _database.Clear(PageKey.First, PageKey.End);
            Stage(_database, state, pages);
            if (_records is null)
                return;
            _records.StageSwitch(state);
            _counters.Wrote(_database.Commit(isSynced: true));
            _records.DropOthers();
        }, bytes, replyTo, completion) { Kind = WriteKind.Restore });
    }

    /// <summary>Completes queued writes and closes the database.</summary>
    public void Dispose()
    {
        _whole?.Dispose();
        _writer.Dispose();
        _balances?.Dispose();
        _access.Dispose();
        _database.Dispose();
    }

    /// <summary>Copies the pages in which a number differs from its initial value. The others need not be stored.</summary>
    private static AccountPage[] Copy(AccountBook accounts)
    {
        List<AccountPage> pages = [];
        for (int page = 0; page < accounts.Pages.Count; page++)
        {
            ReadOnlySpan<long> balances = accounts.Page(page);
            if (balances.IndexOfAnyExcept(accounts.Pages.InitialOf(page)) >= 0)
                pages.Add(new AccountPage(page, balances.ToArray()));
        }
        return [.. pages];
    }

    private void Commit()
    {
        using (_isSynced ? _counters.SyncTimes.Time(_folder.Machine) : default)
            _counters.Wrote(_database.Commit(_isSynced));
    }
}
