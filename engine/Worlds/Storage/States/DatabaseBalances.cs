using System.Buffers;
using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.Logs;

namespace Aurigraph.Storage.States;

/// <summary>The balances of one node in an embedded database, account by account. Several threads look up accounts in parallel, another
/// reads snapshots, and the writer of the state store writes.</summary>
internal sealed class DatabaseBalances : IBalanceStore, IDisposable
{
    private readonly string _folder;
    private readonly IKeyValueDatabase _database;
    private readonly AccountSettings _accounts;
    private readonly IWriteQueue _writer;
    private readonly StorageCounters _counters;
    private readonly IReadQueue[] _readers;
    private readonly IReadQueue _imageReader;
    private readonly StagedBalances _staged;
    private readonly byte[] _row;
    private readonly HashSet<StateImage> _images = [];
    private BalanceMark _mark;
    private int _turn;

    // Cached reads run on the node's loop, which may still be in a handler when the store closes.
    private readonly Lock _cachedReads = new();
    private bool _isClosed;

    /// <summary>Opens the balances in a database, and converts their layout if necessary.</summary>
    /// <param name="folder">Its folder, for errors.</param>
    /// <param name="database">The database.</param>
    /// <param name="settings">Settings of the state store.</param>
    /// <param name="writer">The writer of the state store.</param>
    /// <param name="counters">Counts lookups and writes.</param>
    /// <param name="failed">Called once if balances cannot be read.</param>
    /// <exception cref="StorageException">The stored balances are damaged, or belong to other accounts.</exception>
    public DatabaseBalances(StorePath folder, IKeyValueDatabase database, StateStoreSettings settings, IWriteQueue writer,
        StorageCounters counters, Action<Exception> failed)
    {
        _accounts = settings.AccountsOnDisk
            ?? throw new ArgumentException("Balances can only be looked up if the settings name the accounts.", nameof(settings));
        (_folder, _database, _writer, _counters) = (folder, database, writer, counters);
        _row = new byte[Math.Max(AccountRow.MinSize, settings.RowSize)];
        _mark = BalanceLayout.Rows(database, folder, _accounts, _row.Length, settings.RowsAtStart);
        _staged = new StagedBalances(database, _accounts, _row.Length, settings.RowsAtStart, folder.Machine.Constants);
        _readers = [.. Enumerable.Range(1, settings.ReadThreads)
            .Select(_ => folder.Machine.NewReader(StoreThread.AccountReader, folder, failed, settings.Disk))];
        _imageReader = folder.Machine.NewReader(StoreThread.ImageReader, folder, failed, settings.Disk);
    }

    /// <inheritdoc/>
    public ulong Hash => _mark.Hash;

    /// <inheritdoc/>
    public void Read(ReadOnlyMemory<long> accounts, Memory<long> balances, IActorRef replyTo, object completion, int batches = 1)
    {
        int parts = Math.Min(StoreModel.LookupThreads(accounts.Length, batches), _readers.Length);
        int left = parts;
        for (int part = 0; part < parts; part++)
        {
            int from = (int)((long)accounts.Length * part / parts);
            int until = (int)((long)accounts.Length * (part + 1) / parts);
            NextReader().Enqueue(() =>
            {
                LookUp(accounts.Span[from..until], balances.Span[from..until]);
                if (Interlocked.Decrement(ref left) == 0)
                    replyTo.Tell(completion, ActorRefs.NoSender);
            }, until - from);
        }
    }

    /// <inheritdoc/>
    public bool TryReadCached(ReadOnlySpan<long> accounts, Span<long> balances)
    {
        using Lock.Scope open = _cachedReads.EnterScope();
        if (_isClosed || accounts.Length > StoreModel.CachedLookupsMax)
            return false;
        Span<byte> key = stackalloc byte[AccountKey.Size];
        for (int i = 0; i < accounts.Length; i++)
        {
            AccountKey.Write(key, _mark.Generation, accounts[i]);
            if (_database.ReadCachedNumber(key, _accounts.InitialBalance) is not { } balance)
                return false;
            balances[i] = balance;
        }
        _counters.LookedUp(accounts.Length, new LookupCost(0, 0, 0));
        return true;
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, BalanceChanges changes, long bytes, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => Stage(state, changes), bytes, replyTo, completion) { Kind = WriteKind.Checkpoint });

    /// <inheritdoc/>
    public void Stage(long offset, ReadOnlyMemory<byte> balances) =>
        _writer.Enqueue(new QueuedWrite(() =>
            _counters.Wrote(_staged.Add((byte)(_mark.Generation + 1), offset, balances.Span)), balances.Length, null, null));

    /// <inheritdoc/>
    public void WhenStaged(IActorRef replyTo, object completion) => _writer.Enqueue(new QueuedWrite(() => { }, 0, replyTo, completion));

    /// <inheritdoc/>
    public void Restore(LedgerState state, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => WriteBalances(state), 0, replyTo, completion) { Kind = WriteKind.Restore });

    /// <inheritdoc/>
    public void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion) =>
        _imageReader.Enqueue(() => replyTo.Tell(completion(OpenImage()), ActorRefs.NoSender));

    /// <summary>Ends the threads. The writer must have ended before.</summary>
    public void Dispose()
    {
        lock (_cachedReads)
            _isClosed = true;
        foreach (IReadQueue reader in _readers)
            reader.Dispose();
        _imageReader.Dispose();
        foreach (StateImage image in _images)
            image.Close();
    }

    /// <summary>The first idle reader, so that the others start only under load; if all are busy, each in turn.</summary>
    private IReadQueue NextReader() =>
        Array.Find(_readers, reader => reader.IsIdle) ?? _readers[_turn = (_turn + 1) % _readers.Length];

    private void LookUp(ReadOnlySpan<long> accounts, Span<long> balances)
    {
        byte[] keys = ArrayPool<byte>.Shared.Rent(accounts.Length * AccountKey.Size);
        byte generation = _mark.Generation;
        for (int i = 0; i < accounts.Length; i++)
            AccountKey.Write(keys.AsSpan(i * AccountKey.Size), generation, accounts[i]);
        LookupCost cost = _database.ReadNumbers(
            keys.AsSpan(0, accounts.Length * AccountKey.Size), AccountKey.Size, balances, _accounts.InitialBalance);
        _counters.LookedUp(accounts.Length, cost);
        ArrayPool<byte>.Shared.Return(keys);
    }

    private void Stage(LedgerState state, BalanceChanges changes)
    {
        // A write buffer is a skip list. In the order of keys, each search passes mostly what the last one left in the processor's cache.
        long[] accounts = [.. changes.Accounts], balances = [.. changes.Balances];
        Array.Sort(accounts, balances);
        Span<byte> key = stackalloc byte[AccountKey.Size];
        for (int i = 0; i < accounts.Length; i++)
        {
            AccountKey.Write(key, _mark.Generation, accounts[i]);
            AccountRow.Write(_row, accounts[i], balances[i]);
            _database.Put(key, _row);
        }
        Mark(state, _mark with { Hash = changes.Hash });
    }

    private void WriteBalances(LedgerState state)
    {
        byte last = _mark.Generation;
        ulong hash = _staged.Complete(_folder, state.Applied);
        Mark(state, new BalanceMark((byte)(last + 1), _accounts, hash));
        _counters.Wrote(_database.Commit(isSynced: true));
        _database.ClearNow(AccountKey.Of(last, 0), AccountKey.EndOf(last));
    }

    private void Mark(LedgerState state, BalanceMark mark)
    {
        _mark = mark;
        mark.Put(_database);
        _database.Put(StateKey.Bytes, LedgerStateCodec.Write(state));
    }

    private StateImage? OpenImage()
    {
        IKeyValueImage image = _database.TakeImage();
        if (DatabaseStateStore.Recover(image, _folder) is not { } state || BalanceMark.In(image, _folder) is not { } mark)
        {
            image.Dispose();
            return null;
        }
        var opened = new StateImage(image, state, mark, _imageReader, _images);
        _images.Add(opened);
        return opened;
    }
}
