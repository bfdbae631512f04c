namespace Aurigraph.Storage.States;

/// <summary>Reads keys and values, ordered by key. Thread-safe.</summary>
/// <remarks>All members throw <see cref="CorruptStoreException"/> if data is damaged, and <see cref="StorageException"/> if it cannot be
/// read.</remarks>
public interface IKeyValueReader : IDisposable
{
    /// <summary>Reads the value of a key; null if there is none.</summary>
    byte[]? Get(ReadOnlySpan<byte> key);

    /// <summary>Visits the keys from one up to another, which is not visited, in order, until the visitor returns false.</summary>
    void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor);
}

/// <summary>Receives a key and its value, which are valid only during the call. Returns whether to go on.</summary>
public delegate bool KeyVisitor(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value);
