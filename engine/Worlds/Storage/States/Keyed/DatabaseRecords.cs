using Akka.Actor;
using Aurigraph.Applications.Records;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Storage.Logs;

namespace Aurigraph.Storage.States.Keyed;

/// <summary>The records of one node, with a row for each in the database of its state store. Whichever layout the accounts have, its
/// checkpoint calls <see cref="StageChanges"/> in the commit that writes the ledger's state, and its restore calls
/// <see cref="StageSwitch"/>.</summary>
internal sealed class DatabaseRecords : IRecordStore
{
    private readonly StoreAccess _store;
    private readonly AccountSettings _accounts;
    private readonly WrittenRecords _written;
    private volatile byte _generation;
    private RecordChanges? _prepared;
    private StagedRecords? _staged;

    /// <summary>Opens the records, and removes those that an interrupted snapshot has left.</summary>
    /// <param name="store">The database with its threads.</param>
    /// <param name="accounts">The accounts of the network, which are part of an image.</param>
    public DatabaseRecords(StoreAccess store, AccountSettings accounts)
    {
        (_store, _accounts, _generation) = (store, accounts, RecordKey.GenerationIn(store.Database));
        _written = new WrittenRecords(store.Settings.RecordCache);
        DropOthers();
    }

    private IKeyValueDatabase Database => _store.Database;

    private byte NextGeneration => (byte)(_generation + 1);

    /// <inheritdoc/>
    public void Read(ReadOnlyMemory<string> keys, Memory<byte[]?> values, IActorRef replyTo, object completion, int batches) =>
        Read(keys, values, LookupRoom.Unlimited, replyTo, completion, batches);

    /// <inheritdoc/>
    public void Read(
        ReadOnlyMemory<string> keys, Memory<byte[]?> values, LookupRoom room, IActorRef replyTo, object completion, int batches) =>
        _store.LookUp(keys.Length, batches, part =>
        {
            LookupRoom share = room with { Bytes = (long)((double)room.Bytes / Math.Max(1, keys.Length) * keys.Span[part].Length) };
            LookUp(keys.Span[part], values.Span[part], share);
        }, replyTo, completion);

    /// <inheritdoc/>
    public byte[]? ReadNow(string key) => _store.WhileOpen(() =>
    {
        _store.Folder.Machine.Reached(RarePaths.RecordReadLate);
        byte[]?[] value = new byte[]?[1];
        LookUp([key], value);
        return value[0];
    });

    /// <inheritdoc/>
    public double StoredShare(ReadOnlySpan<byte> sample) => Database.StoredShare(sample);

    /// <inheritdoc/>
    public void Prepare(RecordChanges changes) => Volatile.Write(ref _prepared, changes);

    /// <inheritdoc/>
    public void Stage(long offset, ReadOnlyMemory<byte> records) => _store.Writer.Enqueue(new QueuedWrite(() =>
    {
        if (offset == 0)
            _staged = new StagedRecords(Database, _store.Folder, NextGeneration);
        _store.Counters.Wrote(_staged!.Add(offset, records.Span));
    }, records.Length));

    /// <inheritdoc/>
    public void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion) =>
        _store.TakeImage(image => new ImageBalances(image, _accounts, generation: null), replyTo, completion);

    /// <summary>Stages the changes that were prepared. Only for the writer's thread.</summary>
    public void StageChanges()
    {
        if (Interlocked.Exchange(ref _prepared, value: null) is not { Keys: var keys, Values: var values } changes)
            return;
        _written.Apply(changes);
        // A write buffer finds the place of a key faster if it follows the one before.
        (string[] sorted, byte[]?[] inOrder) = ([.. keys], [.. values]);
        Array.Sort(sorted, inOrder, StringComparer.Ordinal);
        Span<byte> row = stackalloc byte[RecordKey.PrefixBytes + RecordKeys.BytesMax];
        for (int i = 0; i < sorted.Length; i++)
        {
            ReadOnlySpan<byte> key = row[..RecordKey.Write(row, _generation, sorted[i])];
            if (inOrder[i] is { } value)
                Database.Put(key, value);
            else
                Database.Remove(key);
        }
    }

    /// <summary>Stages the switch to the records of a snapshot. The next commit must write its state. Only for the writer's
    /// thread.</summary>
    /// <exception cref="StorageException">The staged records do not fit the state.</exception>
    public void StageSwitch(LedgerState state)
    {
        if (state.Records.Count > 0)
            _staged!.Complete(state);
        // Parts of another snapshot may have been staged, so one without records gets a generation of its own.
        _generation = state.Records.Count > 0 ? NextGeneration : (byte)(NextGeneration + 1);
        _staged = null;
        _written.Clear();
        Database.Put(RecordKey.Generation, [_generation]);
    }

    /// <summary>Removes the rows of all other generations. Call it once the current one is durable.</summary>
    public void DropOthers()
    {
        BalanceLayout.DropRows(Database, RecordKey.First, RecordKey.FirstOf(_generation));
        BalanceLayout.DropRows(Database, RecordKey.EndOf(_generation), RecordKey.End);
    }

    /// <summary>Reads in steps that fit into the room however large the records are.</summary>
    private void LookUp(ReadOnlySpan<string> keys, Span<byte[]?> values, LookupRoom room)
    {
        for (long left = room.Bytes; left > 0 && !keys.IsEmpty;)
        {
            int count = (int)Math.Clamp(left / Math.Max(1, room.ValueBytesMax), 1, keys.Length);
            LookUp(keys[..count], values[..count]);
            foreach (byte[]? value in values[..count])
                left -= value?.Length ?? 0;
            keys = keys[count..];
            values = values[count..];
        }
        values.Fill(LookupRoom.Unread);
    }

    private void LookUp(ReadOnlySpan<string> keys, Span<byte[]?> values)
    {
        _written.Find(keys, values);
        List<(int Place, byte[] Row)> missing = [];
        for (int place = 0; place < keys.Length; place++)
        {
            if (values[place] is null)
                missing.Add((place, RecordKey.Of(_generation, keys[place])));
        }
        byte[]?[] found = new byte[]?[missing.Count];
        LookupCost cost = missing.Count == 0 ? new LookupCost(DataBlocks: 0, OtherBlocks: 0, Bytes: 0)
            : Database.ReadValues([.. missing.Select(one => one.Row)], found);
        _store.Counters.LookedUp(keys.Length, cost);
        for (int i = 0; i < found.Length; i++)
            values[missing[i].Place] = found[i];
    }
}
