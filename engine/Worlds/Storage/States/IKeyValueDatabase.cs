namespace Aurigraph.Storage.States;

/// <summary>The embedded, ordered database of a state store. One thread writes while any number of threads read.</summary>
public interface IKeyValueDatabase : IKeyValueReader
{
    /// <summary>The memory that the database holds; null if it does not tell.</summary>
    StoreMemory? Memory() => null;

    /// <summary>Looks up the numbers at the start of values: eight bytes each, little-endian.</summary>
    /// <param name="keys">The keys, ascending and concatenated.</param>
    /// <param name="keySize">Size of a key, bytes.</param>
    /// <param name="numbers">Receives equally many numbers for each key, in the order of the keys.</param>
    /// <param name="absent">The first number of a missing key; its other numbers are 0.</param>
    /// <returns>What the lookups read from disk.</returns>
    LookupCost ReadNumbers(ReadOnlySpan<byte> keys, int keySize, Span<long> numbers, long absent);

    /// <summary>Looks up whole values.</summary>
    /// <param name="keys">The keys, in any order.</param>
    /// <param name="values">Receives the values in the same order, with null for a missing key.</param>
    /// <returns>What the lookups read from disk.</returns>
    LookupCost ReadValues(ReadOnlySpan<byte[]> keys, Span<byte[]?> values)
    {
        for (int i = 0; i < keys.Length; i++)
            values[i] = Get(keys[i]);
        return default;
    }

    /// <summary>Looks up the numbers of one key without ever waiting for the disk.</summary>
    /// <returns>False unless write buffers and cache answer it. Errors are left to <see cref="ReadNumbers"/>.</returns>
    bool TryReadCachedNumbers(ReadOnlySpan<byte> key, Span<long> numbers, long absent) => false;

    /// <summary>At least which share of its size data like a sample takes on disk, from 0 to 1.</summary>
    double StoredShare(ReadOnlySpan<byte> sample) => 1;

    /// <summary>Takes a snapshot of the database, which can be read while the database changes.</summary>
    IKeyValueImage TakeImage();

    /// <summary>Writes the initial rows, in bounded memory. Nothing may be staged. They are durable after the next synced commit; a crash
    /// before that may leave some of them.</summary>
    void Load(InitialRows rows);

    /// <summary>Merges all that was written into the last level, and returns when that is done. A database without levels does
    /// nothing.</summary>
    void Merge()
    {
    }

    /// <summary>Stages a value.</summary>
    void Put(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value);

    /// <summary>Stages the removal of a key.</summary>
    void Remove(ReadOnlySpan<byte> key);

    /// <summary>Stages the removal of all keys from one up to another, which stays.</summary>
    void Clear(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until);

    /// <summary>Writes what is staged, and removes all keys from one up to another, which stays. Not atomic, but in bounded
    /// memory.</summary>
    void ClearNow(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until);

    /// <summary>Writes what is staged, atomically. Durable on return if <paramref name="isSynced"/>.</summary>
    /// <returns>Bytes written.</returns>
    long Commit(bool isSynced);
}
