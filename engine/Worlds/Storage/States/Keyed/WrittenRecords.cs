using Aurigraph.Applications.Records;
using Aurigraph.Experiment;
using Aurigraph.Node.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Keyed;

/// <summary>The records that were written last, so that their next change finds the old value without the database. The cache of blocks
/// cannot do that, because every flush and merge moves a record to a block that is not cached. Thread-safe.
/// <para>Only the thread that writes to the database adds records, and it passes every change through here. So a value is never older
/// than the database's.</para>
/// <para>Values are copied in and out, and a new value of the same size overwrites the old one. Keeping the ledger's own arrays would make
/// the garbage collector move each of them to its oldest generation.</para></summary>
/// <param name="size">The memory that it may take, with the garbage that it leaves.</param>
internal sealed class WrittenRecords(ByteCount size)
{
    private readonly long _bytesMax = (long)(size.Bytes * StoreScale.RecordCacheFill);
    private readonly Lock _gate = new();

    [KeptAtRest]
    private readonly Dictionary<string, LinkedListNode<(string Key, byte[] Value)>> _byKey = new(StringComparer.Ordinal);

    // The record that was written longest ago comes first.
    [KeptAtRest]
    private readonly LinkedList<(string Key, byte[] Value)> _byAge = new();

    private long _bytes;

    // The array of the record that was removed last. In a full cache, the next new record takes it.
    private byte[]? _spare;

    /// <summary>Looks records up.</summary>
    /// <param name="keys">The keys.</param>
    /// <param name="values">Receives the values in the same order, with null for a record that is not here.</param>
    public void Find(ReadOnlySpan<string> keys, Span<byte[]?> values)
    {
        using Lock.Scope held = _gate.EnterScope();
        for (int i = 0; i < keys.Length; i++)
        {
            _byKey.TryGetValue(keys[i], out LinkedListNode<(string Key, byte[] Value)>? found);
            values[i] = found?.Value.Value.AsSpan().ToArray();
        }
    }

    /// <summary>Takes the changes of a checkpoint.</summary>
    public void Apply(RecordChanges changes)
    {
        if (_bytesMax == 0)
            return;
        for (int i = 0; i < changes.Keys.Count; i++)
        {
            // Lookups go on between two records.
            using Lock.Scope held = _gate.EnterScope();
            if (changes.Values[i] is { } value)
                Put(changes.Keys[i], value);
            else
                Remove(changes.Keys[i]);
            while (_bytes > _bytesMax)
                Remove(_byAge.First!.Value.Key);
        }
    }

    /// <summary>Forgets all records, because a snapshot replaces them.</summary>
    public void Clear()
    {
        using Lock.Scope held = _gate.EnterScope();
        _byKey.Clear();
        _byAge.Clear();
        _bytes = 0;
    }

    private static long BytesOf(string key, byte[] value) => key.Length + value.Length + RecordLimits.OverheadBytes;

    private void Put(string key, ReadOnlySpan<byte> value)
    {
        if (_byKey.TryGetValue(key, out LinkedListNode<(string Key, byte[] Value)>? known) && known.Value.Value.Length == value.Length)
        {
            value.CopyTo(known.Value.Value);
            _byAge.Remove(known);
            _byAge.AddLast(known);
            return;
        }
        if (known is not null)
            Remove(key);
        byte[] copy = _spare?.Length == value.Length ? _spare : new byte[value.Length];
        value.CopyTo(copy);
        (_byKey[key], _spare) = (_byAge.AddLast((key, copy)), null);
        _bytes += BytesOf(key, copy);
    }

    private void Remove(string key)
    {
        if (!_byKey.Remove(key, out LinkedListNode<(string Key, byte[] Value)>? known))
            return;
        _byAge.Remove(known);
        _bytes -= BytesOf(key, _spare = known.Value.Value);
    }
}
