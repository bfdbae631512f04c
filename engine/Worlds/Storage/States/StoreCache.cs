using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>A block cache that the RocksDB stores of a process can share. It takes no memory, and loads no library, until a store uses it.
/// Thread-safe.</summary>
/// <param name="size">How much it may hold, including index and filter blocks.</param>
public sealed class StoreCache(ByteCount size) : IDisposable
{
    private readonly Lock _lock = new();
    private nint _cache;
    private bool _closed;

    /// <summary>How much it may hold.</summary>
    public ByteCount Size => size;

    /// <summary>How much it holds now; zero once it is disposed.</summary>
    public ByteCount Used
    {
        get
        {
            lock (_lock)
                return _cache == 0 ? ByteCount.Zero : new ByteCount((long)RocksLibrary.CachedBytes(_cache));
        }
    }

    /// <summary>Gives the cache up. Stores that are open keep using it, and its memory is freed with the last of them.</summary>
    public void Dispose()
    {
        lock (_lock)
        {
            if (_cache != 0)
                RocksLibrary.ReleaseCache(_cache);
            (_cache, _closed) = (0, true);
        }
    }

    /// <summary>Makes it the cache of RocksDB's table options.</summary>
    /// <exception cref="ObjectDisposedException">It was given up.</exception>
    internal void AttachTo(nint tableOptions)
    {
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_closed, this);
            if (_cache == 0)
                _cache = RocksLibrary.CreateCache((nuint)size.Bytes);
            RocksLibrary.SetCache(tableOptions, _cache);
        }
    }
}
