using Akka.Actor;
using Aurigraph.Applications.Records;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using CachedRecord = Aurigraph.Node.Ledger.WorkingSet<string, byte[]?>.Held;

namespace Aurigraph.Node.Records;

/// <summary>The records of a ledger, which are always on disk. Like <see cref="BalancesOnDisk"/>, it looks up those that a batch names
/// before the batch is applied, and holds changes until the next checkpoint is durable.
/// <para>A compute job reads and changes the records of its batch. Meanwhile the actor calls only
/// <see cref="OnCheckpointDurable"/>.</para></summary>
/// <param name="settings">The settings of the node.</param>
/// <param name="store">The records on disk.</param>
/// <param name="stored">Their totals.</param>
/// <param name="ledger">The actor that runs the ledger.</param>
internal sealed class LedgerRecords(NodeSettings settings, IRecordStore store, RecordTotals stored, IActorRef ledger) : IRecordAccess
{
    private readonly WorkingSet<string, byte[]?> _working = new();
    private readonly RecordLimits _limits = settings.Records;
    private readonly Queue<RecordLookup> _lookups = new();

    // The keys of the checkpoint that is being written, and of one that is durable but not settled yet.
    private IReadOnlyList<string>? _writing;
    private IReadOnlyList<string>? _durable;
    private long _changedBytes;
    private long _begun;
    private long _taken;
    private long _used;

    /// <summary>The totals of all records, including those on disk.</summary>
    public RecordTotals Totals { get; private set; } = stored;

    private LookupRoom Room =>
        new(settings.Constants.Of(NodeConstant.LookupRecordBytes, RecordLimits.BatchBytesMax), _limits.ValueBytesMax);

    /// <inheritdoc/>
    public byte[]? Get(string key) => _working.At(key).Value;

    /// <inheritdoc/>
    /// <remarks>The store has the latest value, because a changed record stays in memory until its checkpoint is durable.</remarks>
    public byte[]? ReadNow(string key) => store.ReadNow(key);

    /// <inheritdoc/>
    public void Put(string key, byte[]? value) => Put(key, value, RecordTotals.Of(key, value));

    /// <inheritdoc/>
    public void Put(string key, byte[]? value, RecordTotals totals)
    {
        ref CachedRecord held = ref _working.At(key);
        byte[]? old = held.Value == LookupRoom.Unread ? ReadNow(key) : held.Value;
        (RecordTotals before, RecordTotals after) = (RecordTotals.Of(key, old), totals);
        Totals = Totals.Minus(before).Plus(after);
        _changedBytes += _working.IsChangedNow(held) ? after.Bytes - before.Bytes : after.Bytes + RecordLimits.OverheadBytes;
        _working.Set(ref held, key, value);
    }

    /// <summary>Loads the records that the batches of some entries name. See <see cref="ILedgerBalances.Fetch"/>.</summary>
    public bool Fetch(ReadOnlySpan<BacklogEntry> entries, LookupGroup group)
    {
        Settle();
        List<string> named = [];
        foreach (BacklogEntry next in entries)
        {
            ReadOnlySpan<byte> content = next.Entry.Payload is BatchPayload { Body: { } body } ? body.Payload.Content.Span : [];
            foreach (Range range in new TransactionRanges(content, (int)settings.Origin.TransactionBytes))
                named.AddRange(RecordLookup.KeysOf(content[range], settings.Accounts!.Count, _limits));
        }
        var lookup = new RecordLookup(++_begun, group.Last, [.. named.Distinct(StringComparer.Ordinal).Where(key => !_working.Holds(key))]);
        _lookups.Enqueue(lookup);
        if (lookup.Keys.Length > 0)
            store.Read(lookup.Keys, lookup.Values, Room, ledger, group, entries.Length);
        return lookup.Keys.Length == 0;
    }

    /// <summary>The next batch is about to be executed. Its records must have been loaded.</summary>
    public void BeginBatch()
    {
        RecordLookup lookup = _lookups.Peek();
        if (_taken != lookup.Serial)
            _working.Take(lookup.Keys, lookup.Values);
        _taken = lookup.Serial;
    }

    /// <summary>The ledger has finished with an entry. Returns about how many more bytes the changes now take in memory.</summary>
    public long CompleteEntry(LogIndex index)
    {
        if (_lookups.TryPeek(out RecordLookup? lookup) && lookup.Last == index)
            _working.Release(_used = _lookups.Dequeue().Serial);
        (long bytes, _changedBytes) = (_changedBytes, 0);
        return bytes;
    }

    /// <summary>Answers a request at once, or has a <see cref="RecordFetched"/> sent to the ledger.</summary>
    public void Read(ReadRecord request, LogIndex applied)
    {
        if (_working.TryFind(request.Key, out CachedRecord held) && held.Value != LookupRoom.Unread)
        {
            request.AnswerWith(held.Value, applied);
            return;
        }
        var fetched = new RecordFetched(request, this, applied, new byte[]?[1]);
        store.Read(new[] { request.Key }, fetched.Values, ledger, fetched, batches: 1);
    }

    /// <summary>Has the changes written with the checkpoint that the ledger requests next.</summary>
    public void PrepareCheckpoint()
    {
        Settle();
        (List<string> keys, byte[]?[] values) = _working.TakeChanges();
        _writing = keys;
        store.Prepare(new RecordChanges(keys, values));
    }

    /// <summary>That checkpoint is durable. This only notes it, since a compute job may be using the records.</summary>
    public void OnCheckpointDurable() => (_durable, _writing) = (_writing, null);

    private void Settle()
    {
        if (_durable is not null)
            _working.OnCheckpointDurable(_durable, _begun, _used);
        _durable = null;
    }
}
