using System.Runtime.InteropServices;
using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.States.Keyed;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Whole;

/// <summary>Whole checkpoints in files beside the database of a state store. A checkpoint goes to a new file. When that is durable, one
/// write to the database stores the ledger state, the <see cref="WholeMark"/> and the changed records. Then the old file is
/// deleted. An amendment keeps the file, and has the changed accounts in that one write.</summary>
internal sealed class WholeCheckpointStore : IWholeCheckpoints, IDisposable
{
    private readonly StorePath _folder;
    private readonly IKeyValueDatabase _database;
    private readonly StateStoreSettings _settings;
    private readonly AccountSettings _accounts;
    private readonly StorageCounters _counters;
    private readonly IWriteQueue _writer;
    private readonly StoreAccess _store;
    private readonly DatabaseRecords? _records;

    // Incoming snapshots have a thread of their own, because they would pile up in memory behind a checkpoint.
    private readonly IWriteQueue _stager;
    private WholeMark? _current;
    private AccountFileWriter? _staged;
    private long _lastNumber;
    private volatile bool _hasFile;

    /// <summary>Opens the checkpoints of a database.</summary>
    /// <param name="store">The database with its threads. Its settings have <see cref="StateStoreSettings.WholeAccounts"/>.</param>
    /// <param name="records">The records that change with the accounts; null if there are none.</param>
    /// <param name="failed">Called if the store stops after an error.</param>
    /// <exception cref="StorageException">The checkpoint is damaged, or belongs to other accounts.</exception>
    public WholeCheckpointStore(StoreAccess store, DatabaseRecords? records, Action<Exception> failed)
    {
        (_store, _records, _accounts) = (store, records, store.Settings.WholeAccounts!);
        (_folder, _database, _settings, _writer, _counters) = (store.Folder, store.Database, store.Settings, store.Writer, store.Counters);
        if (WholeMark.In(_database, _folder) is { } mark)
        {
            if (!_accounts.Matches(mark.Accounts))
                throw BalanceLayout.OfOtherAccounts(_folder, mark.Accounts, _accounts);
            if (DatabaseStateStore.Recover(_database, _folder) is null)
                throw new CorruptStoreException(_folder, 0, "the state store is damaged: it has accounts, but no state");
            (_current, _lastNumber, _hasFile) = (mark, mark.Number, true);
        }
        DeleteFiles(_folder, except: _current);
        AmendedWords.DropOthers(_database, _current);
        var commit = new GroupCommit(_folder, () => { }, failed, _counters, _settings.Disk);
        _stager = _folder.Machine.NewWriter(StoreThread.SnapshotWriter, commit);
    }

    /// <inheritdoc/>
    public bool CanAmend => _hasFile;

    /// <summary>Deletes the files of accounts in a folder, such as those that a crash has left.</summary>
    public static void DeleteFiles(StorePath folder, WholeMark? except)
    {
        string? kept = except?.PathIn(folder).Name;
        foreach (StorePath path in folder.Children(name => name.StartsWith(WholeMark.FilePrefix, StringComparison.Ordinal) && name != kept))
            path.Delete();
    }

    /// <summary>Loads the accounts of the checkpoint; false if there is no whole one. Only before any write.</summary>
    /// <exception cref="CorruptStoreException">The file is damaged.</exception>
    public bool TryRead(AccountBook accounts)
    {
        if (_current is not { } mark)
            return false;
        Load(mark, accounts);
        return true;
    }

    /// <summary>Writes a checkpoint on the calling thread, which must be the only one that writes to the database.</summary>
    public void Write(LedgerState state, FrozenAccounts accounts)
    {
        using AccountFileWriter file = NewFile();
        long[] buffer = new long[AccountFile.BlockBytesIn(_folder) / sizeof(long)];
        while (!file.IsComplete)
            file.Append(MemoryMarshal.AsBytes(accounts.Read(buffer)));
        _records?.StageChanges();
        SwitchTo(file.Mark, state);
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, FrozenAccounts accounts, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => Write(state, accounts), 0, replyTo, completion) { Kind = WriteKind.Checkpoint });

    /// <inheritdoc/>
    public void Amend(LedgerState state, AccountAmendment accounts, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() =>
        {
            _records?.StageChanges();
            AmendedWords.Put(_database, _current!.Value, accounts);
            if (accounts.Places.Count > 0)
            {
                _current = _current!.Value with { IsAmended = true };
                _folder.Machine.Reached(RarePaths.CheckpointAmended);
            }
            Commit(_current!.Value, state);
        }, 0, replyTo, completion) { Kind = WriteKind.Amendment });

    /// <inheritdoc/>
    public void Stage(long offset, ReadOnlyMemory<byte> balances) => _stager.Enqueue(new QueuedWrite(() =>
    {
        if (offset == 0)
        {
            DropStaged();
            _staged = NewFile();
        }
        if (_staged?.Length != offset)
            throw new InvariantException($"a part of a snapshot begins at byte {offset}, but {_staged?.Length ?? 0} bytes are staged");
        _staged.Append(balances.Span);
    }, balances.Length, null, null));

    /// <inheritdoc/>
    /// <remarks>Records are staged by the writer of the database, so the answer must pass that thread too.</remarks>
    public void WhenStaged(IActorRef replyTo, object completion)
    {
        var answer = new QueuedWrite(() => { }, 0, replyTo, completion);
        _stager.Enqueue(_records is null ? answer : new QueuedWrite(() => _writer.Enqueue(answer), 0));
    }

    /// <inheritdoc/>
    public void Restore(LedgerState state, AccountBook accounts, IActorRef replyTo, object completion) =>
        _stager.Enqueue(new QueuedWrite(() =>
        {
            if (_staged is not { IsComplete: true, Mark: var mark })
                throw new InvariantException($"a snapshot is restored, but only {_staged?.Length ?? 0} bytes of its accounts are staged");
            _staged.Dispose();
            _staged = null;
            _writer.Enqueue(new QueuedWrite(() =>
            {
                Load(mark, accounts);
                if (!accounts.IsConserved)
                    throw new InvariantException($"the balances of a snapshot add up to {accounts.Total}, not to the initial total");
                _records?.StageSwitch(state);
                SwitchTo(mark, state);
                _records?.DropOthers();
            }, 0, replyTo, completion) { Kind = WriteKind.Restore });
        }, 0, null, null));

    /// <inheritdoc/>
    public void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion) =>
        _store.TakeImage(image => WholeMark.In(image, _folder) is { } mark ? new AccountFile(_folder, mark, image) : null,
            replyTo, completion);

    /// <summary>Ends the thread of this store. It may still queue a write, so the writer of the database ends afterwards.</summary>
    public void Dispose()
    {
        _stager.Dispose();
        _staged?.Dispose();
    }

    private AccountFileWriter NewFile() =>
        new(_folder, new WholeMark(Interlocked.Increment(ref _lastNumber), _accounts), _settings, _counters);

    private void DropStaged()
    {
        if (_staged is null)
            return;
        _staged.Dispose();
        _staged.Mark.PathIn(_folder).Delete();
    }

    private void Load(WholeMark mark, AccountBook accounts)
    {
        using var file = new AccountFile(_folder, mark, _database);
        file.Visit(accounts.Load);
    }

    private void SwitchTo(WholeMark mark, LedgerState state)
    {
        Commit(mark, state);
        if (_current is { IsAmended: true })
            AmendedWords.DropOthers(_database, mark);
        if (_current is { } old)
            _store.Delete(old.PathIn(_folder));
        (_current, _hasFile) = (mark, true);
    }

    private void Commit(WholeMark mark, LedgerState state)
    {
        mark.Put(_database);
        DatabaseStateStore.Stage(_database, state, []);
        _counters.Wrote(_database.Commit(_settings.IsSynced));
    }
}
