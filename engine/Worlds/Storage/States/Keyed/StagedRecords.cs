using System.Buffers.Binary;
using Aurigraph.Applications.Records;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;

namespace Aurigraph.Storage.States.Keyed;

/// <summary>Stores the records of an arriving snapshot as rows of a generation that is not in use yet. It holds at most one record in
/// memory. Only for the writer's thread.</summary>
/// <param name="database">The database of the node.</param>
/// <param name="folder">Its folder, for errors.</param>
/// <param name="generation">The generation of the new rows. Rows that an earlier attempt has left in it are removed.</param>
internal sealed class StagedRecords(IKeyValueDatabase database, string folder, byte generation)
{
    // The start of a record that the next part completes.
    private byte[] _cut = [];
    private long _received;
    private RecordTotals _totals;

    /// <summary>Writes the next part, without a sync.</summary>
    /// <param name="offset">Bytes received before this part.</param>
    /// <param name="part">The part; it may begin and end within a record.</param>
    /// <returns>Bytes written.</returns>
    /// <exception cref="StorageException">The bytes are not records.</exception>
    public long Add(long offset, ReadOnlySpan<byte> part)
    {
        if (offset != _received)
            throw new ArgumentException($"A part of a snapshot's records begins at byte {offset}, not at {_received}.", nameof(offset));
        if (offset == 0)
            BalanceLayout.DropRows(database, RecordKey.FirstOf(generation), RecordKey.EndOf(generation));
        _received += part.Length;
        ReadOnlySpan<byte> rest = _cut.Length == 0 ? part : [.. _cut, .. part];
        while (TryStageFirst(rest) is > 0 and int length)
            rest = rest[length..];
        _cut = rest.ToArray();
        return database.Commit(isSynced: false);
    }

    /// <summary>Checks the records after the last part.</summary>
    /// <exception cref="StorageException">They are not those that the snapshot's state names.</exception>
    public void Complete(LedgerState state)
    {
        if (_totals != state.Records || _cut.Length > 0)
            throw Unfit($"the snapshot up to entry {state.Applied} has {_totals}, but should have {state.Records}");
    }

    /// <summary>Returns the length of the first record; 0 if it is not complete.</summary>
    private int TryStageFirst(ReadOnlySpan<byte> records)
    {
        if (records.Length < RecordTotals.HeadBytes)
            return 0;
        int keyBytes = BinaryPrimitives.ReadUInt16LittleEndian(records);
        int valueBytes = BinaryPrimitives.ReadInt32LittleEndian(records[sizeof(ushort)..]);
        if (keyBytes is 0 or > RecordKeys.BytesMax || valueBytes is < 0 or > RecordLimits.ValueBytesCeiling)
            throw Unfit($"a snapshot has a record with a key of {keyBytes} bytes and a value of {valueBytes} bytes");
        int length = RecordTotals.HeadBytes + keyBytes + valueBytes;
        if (length > records.Length)
            return 0;
        ReadOnlySpan<byte> key = records.Slice(RecordTotals.HeadBytes, keyBytes);
        ReadOnlySpan<byte> value = records[(length - valueBytes)..length];
        database.Put(RecordKey.Of(generation, key), value);
        _totals = _totals.Plus(RecordTotals.Of(key, value));
        return length;
    }

    private StorageException Unfit(string what) => new(folder, what, "Check the node that sent it: its state store is damaged");
}
