using System.Buffers;
using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.States.Keyed;

namespace Aurigraph.Storage.States;

/// <summary>The balances of one node in an embedded database, account by account.</summary>
internal sealed class DatabaseBalances : IBalanceStore, IDisposable
{
    private readonly string _folder;
    private readonly IKeyValueDatabase _database;
    private readonly AccountSettings _accounts;
    private readonly IWriteQueue _writer;
    private readonly StorageCounters _counters;
    private readonly StoreAccess _store;
    private readonly DatabaseRecords? _records;
    private readonly StagedBalances _staged;
    private readonly byte[] _row;
    private BalanceMark _mark;

    // Cached reads run on the node's loop, which may still be in a handler when the store closes.
    private readonly Lock _cachedReads = new();
    private bool _isClosed;

    /// <summary>Opens the balances in a database, and converts their layout if necessary.</summary>
    /// <param name="store">The database with its threads.</param>
    /// <param name="records">The records that change with the balances; null if there are none.</param>
    /// <param name="setUpGain">See <see cref="AccountSettings.SetUpGain"/>. The total of a snapshot must agree with it.</param>
    /// <exception cref="StorageException">The stored balances are damaged, or belong to other accounts.</exception>
    public DatabaseBalances(StoreAccess store, DatabaseRecords? records, Int128 setUpGain)
    {
        StateStoreSettings settings = store.Settings;
        _accounts = settings.AccountsOnDisk
            ?? throw new ArgumentException("Balances can only be looked up if the settings name the accounts.", nameof(store));
        (_store, _records) = (store, records);
        (_folder, _database, _writer, _counters) = (store.Folder, store.Database, store.Writer, store.Counters);
        _row = new byte[AccountRow.SizeOf(_accounts, settings.RowSize)];
        _mark = BalanceLayout.Rows(_database, _folder, _accounts, _row.Length, settings.RowsAtStart);
        _staged = new StagedBalances(
            _database, _accounts with { SetUpGain = setUpGain }, _row.Length, settings.RowsAtStart, store.Folder.Machine.Constants);
    }

    /// <inheritdoc/>
    public ulong Hash => _mark.Hash;

    private int Width => _accounts.Width;

    /// <inheritdoc/>
    public void Read(ReadOnlyMemory<long> accounts, Memory<long> balances, IActorRef replyTo, object completion, int batches = 1) =>
        _store.LookUp(accounts.Length, batches, part =>
        {
            (int first, int count) = part.GetOffsetAndLength(accounts.Length);
            LookUp(accounts.Span[part], balances.Span.Slice(first * Width, count * Width));
        }, replyTo, completion);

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
            if (!_database.TryReadCachedNumbers(key, balances.Slice(i * Width, Width), _accounts.InitialBalance))
                return false;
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
        _store.TakeImage(BalancesIn, replyTo, completion);

    /// <summary>Waits for a cached read, and allows no further one.</summary>
    public void Dispose()
    {
        lock (_cachedReads)
            _isClosed = true;
    }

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
        long[] accounts = [.. changes.Accounts], numbers = [.. changes.Balances];
        int[] places = [.. Enumerable.Range(0, accounts.Length)];
        Array.Sort(accounts, places);
        Span<byte> key = stackalloc byte[AccountKey.Size];
        for (int i = 0; i < accounts.Length; i++)
        {
            AccountKey.Write(key, _mark.Generation, accounts[i]);
            AccountRow.Write(_row, accounts[i], numbers.AsSpan(places[i] * Width, Width));
            _database.Put(key, _row);
        }
        _records?.StageChanges();
        Mark(state, _mark with { Hash = changes.Hash });
    }

    private void WriteBalances(LedgerState state)
    {
        byte last = _mark.Generation;
        ulong hash = _staged.Complete(_folder, state.Applied);
        _records?.StageSwitch(state);
        Mark(state, new BalanceMark((byte)(last + 1), _accounts, hash));
        _counters.Wrote(_database.Commit(isSynced: true));
        _database.ClearNow(AccountKey.Of(last, 0), AccountKey.EndOf(last));
        _records?.DropOthers();
    }

    private void Mark(LedgerState state, BalanceMark mark)
    {
        _mark = mark;
        mark.Put(_database);
        _database.Put(StateKey.Bytes, LedgerStateCodec.Write(state));
    }

    private ImageBalances? BalancesIn(IKeyValueReader image) =>
        BalanceMark.In(image, _folder) is { } mark ? new ImageBalances(image, mark.Accounts, mark.Generation) : null;
}
