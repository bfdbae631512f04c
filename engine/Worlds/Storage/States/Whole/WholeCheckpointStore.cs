using System.Runtime.InteropServices;
using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.Logs;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Whole;

/// <summary>Whole checkpoints in files beside the database of a state store. A checkpoint goes to a new file. When that is durable, one
/// small write to the database stores the ledger state and the <see cref="WholeMark"/>. Then the old file is deleted.</summary>
internal sealed class WholeCheckpointStore : IWholeCheckpoints, IDisposable
{
    private readonly StorePath _folder;
    private readonly IKeyValueDatabase _database;
    private readonly StateStoreSettings _settings;
    private readonly AccountSettings _accounts;
    private readonly StorageCounters _counters;
    private readonly IWriteQueue _writer;

    // Incoming snapshots have a thread of their own, because they would pile up in memory behind a checkpoint.
    private readonly IWriteQueue _stager;
    private readonly IReadQueue _reader;
    private readonly HashSet<AccountFile> _openImages = [];

    // Held while the checkpoint is replaced or opened, so that no image opens a deleted file.
    private readonly Lock _gate = new();
    private (WholeMark Mark, LedgerState State)? _current;
    private AccountFileWriter? _staged;
    private long _lastNumber;

    /// <summary>Opens the checkpoints of a database.</summary>
    /// <param name="folder">The folder of the database.</param>
    /// <param name="database">The database.</param>
    /// <param name="settings">Settings of the state store, with <see cref="StateStoreSettings.WholeAccounts"/>.</param>
    /// <param name="writer">The one thread that writes to the database.</param>
    /// <param name="counters">Counts writes and syncs.</param>
    /// <param name="failed">Called if the store stops after an error.</param>
    /// <exception cref="StorageException">The checkpoint is damaged, or belongs to other accounts.</exception>
    public WholeCheckpointStore(StorePath folder, IKeyValueDatabase database, StateStoreSettings settings, IWriteQueue writer,
        StorageCounters counters, Action<Exception> failed)
    {
        (_folder, _database, _settings, _writer, _counters) = (folder, database, settings, writer, counters);
        _accounts = settings.WholeAccounts!;
        if (WholeMark.In(database, folder) is { } mark)
        {
            if (!_accounts.Matches(mark.Accounts))
                throw BalanceLayout.OfOtherAccounts(folder, mark.Accounts, _accounts);
            _current = (mark, DatabaseStateStore.Recover(database, folder)
                ?? throw new CorruptStoreException(folder, 0, "the state store is damaged: it has accounts, but no state"));
            _lastNumber = mark.Number;
        }
        DeleteFiles(folder, except: _current?.Mark);
        _stager = folder.Machine.NewWriter(StoreThread.SnapshotWriter, new GroupCommit(folder, () => { }, failed, counters, settings.Disk));
        _reader = folder.Machine.NewReader(StoreThread.ImageReader, folder, failed, settings.Disk);
    }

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
        if (_current is not { Mark: var mark })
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
        SwitchTo(file.Mark, state);
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, FrozenAccounts accounts, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => Write(state, accounts), 0, replyTo, completion) { Kind = WriteKind.Checkpoint });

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
    public void WhenStaged(IActorRef replyTo, object completion) => _stager.Enqueue(new QueuedWrite(() => { }, 0, replyTo, completion));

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
                SwitchTo(mark, state);
            }, 0, replyTo, completion) { Kind = WriteKind.Restore });
        }, 0, null, null));

    /// <inheritdoc/>
    public void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion) =>
        _reader.Enqueue(() => replyTo.Tell(completion(OpenImage()), ActorRefs.NoSender));

    /// <summary>Ends the threads of this store. It may still queue a write, so the writer of the database ends afterwards.</summary>
    public void Dispose()
    {
        _stager.Dispose();
        _staged?.Dispose();
        _reader.Dispose();
        foreach (AccountFile file in _openImages)
            file.Dispose();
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
        using var file = new AccountFile(_folder, mark);
        file.Visit(accounts.Load);
    }

    private void SwitchTo(WholeMark mark, LedgerState state)
    {
        mark.Put(_database);
        DatabaseStateStore.Stage(_database, state, []);
        _counters.Wrote(_database.Commit(_settings.IsSynced));
        lock (_gate)
        {
            if (_current is { Mark: var old })
                old.PathIn(_folder).Delete();
            _current = (mark, state);
        }
    }

    private AccountFileImage? OpenImage()
    {
        lock (_gate)
        {
            if (_current is not var (mark, state))
                return null;
            var file = new AccountFile(_folder, mark);
            _openImages.Add(file);
            return new AccountFileImage(file, state, _reader, _openImages);
        }
    }
}
