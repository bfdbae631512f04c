using Akka.Actor;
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
    private volatile byte _generation;
    private RecordChanges? _prepared;
    private StagedRecords? _staged;

    /// <summary>Opens the records, and removes those that an interrupted snapshot has left.</summary>
    /// <param name="store">The database with its threads.</param>
    /// <param name="accounts">The accounts of the network, which are part of an image.</param>
    public DatabaseRecords(StoreAccess store, AccountSettings accounts)
    {
        (_store, _accounts, _generation) = (store, accounts, RecordKey.GenerationIn(store.Database));
        DropOthers();
    }

    private IKeyValueDatabase Database => _store.Database;

    private byte NextGeneration => (byte)(_generation + 1);

    /// <inheritdoc/>
    public void Read(ReadOnlyMemory<string> keys, Memory<byte[]?> values, IActorRef replyTo, object completion, int batches) =>
        _store.LookUp(keys.Length, batches, part => LookUp(keys.Span[part], values.Span[part]), replyTo, completion);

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
        if (Interlocked.Exchange(ref _prepared, value: null) is not var (keys, values))
            return;
        // A write buffer finds the place of a key faster if it follows the one before.
        foreach (int i in Enumerable.Range(0, keys.Count).OrderBy(place => keys[place], StringComparer.Ordinal))
        {
            if (values[i] is { } value)
                Database.Put(RecordKey.Of(_generation, keys[i]), value);
            else
                Database.Remove(RecordKey.Of(_generation, keys[i]));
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
        Database.Put(RecordKey.Generation, [_generation]);
    }

    /// <summary>Removes the rows of all other generations. Call it once the current one is durable.</summary>
    public void DropOthers()
    {
        BalanceLayout.DropRows(Database, RecordKey.First, RecordKey.FirstOf(_generation));
        BalanceLayout.DropRows(Database, RecordKey.EndOf(_generation), RecordKey.End);
    }

    private void LookUp(ReadOnlySpan<string> keys, Span<byte[]?> values)
    {
        byte[][] rows = new byte[keys.Length][];
        for (int i = 0; i < rows.Length; i++)
            rows[i] = RecordKey.Of(_generation, keys[i]);
        _store.Counters.LookedUp(keys.Length, Database.ReadValues(rows, values));
    }
}
