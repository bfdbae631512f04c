using System.Runtime.InteropServices;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>
/// The values that a ledger holds in memory while all of them are on disk: those that the current batches name, and changed ones that may
/// not be on disk yet. Not thread-safe.
/// <para>A changed value stays in memory until its checkpoint is durable and all look-ups started before then are used. Such a look-up may
/// have read the store before the checkpoint reached it. Values in memory take precedence over looked-up ones.</para>
/// </summary>
/// <typeparam name="TKey">The number of an account, or the key of a record.</typeparam>
/// <typeparam name="TValue">Its value.</typeparam>
internal sealed class WorkingSet<TKey, TValue>
    where TKey : notnull
{
    [KeptAtRest]
    private readonly Dictionary<TKey, Held> _values = [];

    private readonly Queue<DurableCheckpoint> _written = new();

    [KeptAtRest]
    private List<TKey> _changed = [];

    private ReadOnlyMemory<TKey> _lookedUp;
    private long _checkpoint = 1;
    private long _durable;

    /// <summary>Number of values in memory.</summary>
    public int Count => _values.Count;

    /// <summary>A value that is in memory. The reference is valid until values are taken or dropped.</summary>
    public ref Held At(TKey key) => ref CollectionsMarshal.GetValueRefOrNullRef(_values, key);

    /// <summary>Whether a key needs no look-up: its value has changed, and stays in memory until any look-up started now is used.</summary>
    public bool Holds(TKey key) => _values.TryGetValue(key, out Held held) && held.ChangedIn > _durable;

    /// <summary>Finds a value in memory. Returns false if the store has the latest one.</summary>
    public bool TryFind(TKey key, out Held held) => _values.TryGetValue(key, out held);

    /// <summary>Whether the next checkpoint will write a value.</summary>
    public bool IsChangedNow(in Held held) => held.ChangedIn == _checkpoint;

    /// <summary>Changes a value that <see cref="At"/> has returned.</summary>
    public void Set(ref Held held, TKey key, TValue value)
    {
        if (!IsChangedNow(held))
            _changed.Add(key);
        held = new Held(value, _checkpoint);
    }

    /// <summary>Adds the looked-up values of the batches that are applied next.</summary>
    public void Take(ReadOnlyMemory<TKey> keys, ReadOnlySpan<TValue> values)
    {
        _lookedUp = keys;
        ReadOnlySpan<TKey> named = keys.Span;
        for (int i = 0; i < named.Length; i++)
            _values.TryAdd(named[i], new Held(values[i], 0));
    }

    /// <summary>The batches of a look-up have been applied. Drops values that they did not change, and those that were kept only for this
    /// look-up.</summary>
    /// <param name="serial">Serial number of the look-up.</param>
    public void Release(long serial)
    {
        foreach (TKey key in _lookedUp.Span)
        {
            if (_values.TryGetValue(key, out Held held) && held.ChangedIn == 0)
                _values.Remove(key);
        }
        _lookedUp = default;
        Settle(serial);
    }

    /// <summary>Returns the values that changed since the last call.</summary>
    public (List<TKey> Keys, TValue[] Values) TakeChanges()
    {
        (List<TKey> keys, _changed) = (_changed, []);
        var values = new TValue[keys.Count];
        for (int i = 0; i < values.Length; i++)
            values[i] = _values[keys[i]].Value;
        _checkpoint++;
        return (keys, values);
    }

    /// <summary>The checkpoint with the changes of these keys is durable.</summary>
    /// <param name="keys">The keys, in the order of the calls of <see cref="TakeChanges"/>.</param>
    /// <param name="begun">Serial number of the last look-up that was started.</param>
    /// <param name="used">Serial number of the last look-up that was used.</param>
    public void OnCheckpointDurable(IReadOnlyList<TKey> keys, long begun, long used)
    {
        _written.Enqueue(new DurableCheckpoint(keys, ++_durable, begun));
        Settle(used);
    }

    private void Settle(long used)
    {
        while (_written.TryPeek(out DurableCheckpoint next) && next.LastLookup <= used)
        {
            _written.Dequeue();
            foreach (TKey key in next.Keys)
            {
                if (_values.TryGetValue(key, out Held held) && held.ChangedIn <= next.Checkpoint)
                    _values.Remove(key);
            }
        }
    }

    /// <summary>A value, and the number of the checkpoint that includes its last change, from 1; 0 if it has not changed since it was
    /// read.</summary>
    internal readonly record struct Held(TValue Value, long ChangedIn);

    /// <summary>The keys in a durable checkpoint, and the last look-up that may have read the store before it.</summary>
    private readonly record struct DurableCheckpoint(IReadOnlyList<TKey> Keys, long Checkpoint, long LastLookup);
}
