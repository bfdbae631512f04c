using Aurigraph.Applications.Records;
using Aurigraph.Experiment;
using Aurigraph.Node.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Keyed;

/// <summary>The records that were written last, so that their next change finds the old value without the database. The cache of blocks
/// cannot do that, because every flush and merge moves a record to a block that is not cached. Thread-safe.
/// <para>Only the thread that writes to the database adds records, and it passes every change through here. So a value is never older
/// than the database's.</para></summary>
/// <param name="size">The memory that it may take, with the garbage that it leaves.</param>
internal sealed class WrittenRecords(ByteCount size)
{
    private readonly long _bytesMax = (long)(size.Bytes * StoreScale.RecordCacheFill);
    private readonly Lock _gate = new();

    [KeptAtRest]
    private readonly Dictionary<string, LinkedListNode<(string Key, byte[] Value)>> _byKey = new(StringComparer.Ordinal);

    // The record that was written or read longest ago comes first.
    [KeptAtRest]
    private readonly LinkedList<(string Key, byte[] Value)> _byUse = new();

    private long _bytes;

    /// <summary>Looks records up. Nobody may change the arrays that it gives.</summary>
    /// <param name="keys">The keys.</param>
    /// <param name="values">Receives the values in the same order, with null for a record that is not here.</param>
    public void Find(ReadOnlySpan<string> keys, Span<byte[]?> values)
    {
        using Lock.Scope held = _gate.EnterScope();
        for (int i = 0; i < keys.Length; i++)
        {
            values[i] = _byKey.TryGetValue(keys[i], out LinkedListNode<(string Key, byte[] Value)>? found) ? found.Value.Value : null;
            if (found is not null)
                MoveToEnd(found);
        }
    }

    /// <summary>Takes the changes of a checkpoint, and keeps their arrays.</summary>
    public void Apply(RecordChanges changes)
    {
        if (_bytesMax == 0)
            return;
        using Lock.Scope held = _gate.EnterScope();
        for (int i = 0; i < changes.Keys.Count; i++)
        {
            if (changes.Values[i] is { } value)
                Put(changes.Keys[i], value);
            else
                Remove(changes.Keys[i]);
            while (_bytes > _bytesMax)
                Remove(_byUse.First!.Value.Key);
        }
    }

    /// <summary>Forgets all records, because a snapshot replaces them.</summary>
    public void Clear()
    {
        using Lock.Scope held = _gate.EnterScope();
        _byKey.Clear();
        _byUse.Clear();
        _bytes = 0;
    }

    private static long BytesOf(string key, byte[] value) => key.Length + value.Length + RecordLimits.OverheadBytes;

    private void Put(string key, byte[] value)
    {
        if (_byKey.TryGetValue(key, out LinkedListNode<(string Key, byte[] Value)>? known))
        {
            _bytes += value.Length - known.Value.Value.Length;
            known.ValueRef.Value = value;
            MoveToEnd(known);
            return;
        }
        _byKey[key] = _byUse.AddLast((key, value));
        _bytes += BytesOf(key, value);
    }

    private void Remove(string key)
    {
        if (!_byKey.Remove(key, out LinkedListNode<(string Key, byte[] Value)>? known))
            return;
        _byUse.Remove(known);
        _bytes -= BytesOf(key, known.Value.Value);
    }

    private void MoveToEnd(LinkedListNode<(string Key, byte[] Value)> record)
    {
        _byUse.Remove(record);
        _byUse.AddLast(record);
    }
}
