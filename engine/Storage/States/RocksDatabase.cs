using System.Globalization;
using RocksDbSharp;

namespace Aurigraph.Storage.States;

/// <summary>A RocksDB database. One thread writes while any number of threads read.</summary>
internal sealed class RocksDatabase : IKeyValueDatabase
{
    private readonly string _folder;
    private readonly Cache? _cache;
    private readonly RocksDb _database;
    private readonly RocksReads _reads;
    private readonly WriteBatch _batch = new();
    private readonly WriteOptions _synced = new WriteOptions().SetSync(true);
    private readonly WriteOptions _unsynced = new WriteOptions().SetSync(false);

    private RocksDatabase(string folder, RocksDb database, Cache? cache)
    {
        (_folder, _database, _cache) = (folder, database, cache);
        _reads = new RocksReads(folder, database, new ReadOptions());
    }

    /// <summary>Bytes in the cache, including index and filter blocks.</summary>
    public long CachedBytes => (long)(_cache?.GetUsage() ?? 0);

    /// <summary>Opens a database for writing.</summary>
    /// <exception cref="StorageException">The database cannot be opened.</exception>
    public static RocksDatabase Open(string folder, StateStoreSettings settings)
    {
        RocksSearchPath.RequireNoLibraryIn(Environment.CurrentDirectory);
        var cache = Cache.CreateLru((ulong)settings.Cache.Bytes);
        return new RocksDatabase(folder, Translate(folder, () => Open(folder, settings, cache)), cache);
    }

    /// <summary>Opens the database of a stopped node for reading.</summary>
    /// <exception cref="StorageException">The database cannot be opened.</exception>
    public static RocksDatabase OpenReadOnly(string folder)
    {
        RocksSearchPath.RequireNoLibraryIn(Environment.CurrentDirectory);
        return new(folder, Translate(folder, () => RocksDb.OpenReadOnly(new DbOptions(), folder, false)), null);
    }

    /// <inheritdoc/>
    public byte[]? Get(ReadOnlySpan<byte> key) => _reads.Get(key);

    /// <inheritdoc/>
    public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor) => _reads.Visit(from, until, visitor);

    /// <inheritdoc/>
    public LookupCost ReadNumbers(ReadOnlySpan<byte> keys, int keySize, Span<long> numbers, long absent) =>
        _reads.ReadNumbers(keys, keySize, numbers, absent);

    /// <inheritdoc/>
    public IKeyValueImage TakeImage() => new RocksImage(_folder, _database);

    /// <inheritdoc/>
    public void Put(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) => _batch.Put(key, value);

    /// <inheritdoc/>
    public void Remove(ReadOnlySpan<byte> key) => _batch.Delete(key);

    /// <inheritdoc/>
    public void Clear(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until) =>
        _batch.DeleteRange(from.ToArray(), (ulong)from.Length, until.ToArray(), (ulong)until.Length);

    /// <inheritdoc/>
    public void ClearNow(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until)
    {
        Clear(from, until);
        Commit(isSynced: false);
    }

    /// <inheritdoc/>
    public long Commit(bool isSynced)
    {
        long bytes = _batch.AsSpan().Length;
        try
        {
            _database.Write(_batch, isSynced ? _synced : _unsynced);
        }
        catch (RocksDbException failure)
        {
            throw new IOException(failure.Message, failure);
        }
        _batch.Clear();
        return bytes;
    }

    /// <summary>Copies the value of a key into a buffer, without allocating memory.</summary>
    /// <param name="key">The key.</param>
    /// <param name="buffer">Receives the value, or as much of it as fits.</param>
    /// <returns>Length of the value in bytes; negative if there is none.</returns>
    public long Read(byte[] key, byte[] buffer) => _database.Get(key, buffer, 0, buffer.Length);

    /// <summary>Writes the write buffers to files.</summary>
    public void Flush() => _database.Flush(new FlushOptions().SetWaitForFlush(true));

    /// <summary>Reads a number from the database's own statistics.</summary>
    /// <param name="property">The name of the RocksDB property.</param>
    public long Property(string property) => long.Parse(_database.GetProperty(property), CultureInfo.InvariantCulture);

    /// <summary>Compacts all files, and returns when that is done.</summary>
    public void Merge() => _database.CompactRange((byte[]?)null, null);

    /// <inheritdoc/>
    public void Dispose()
    {
        _batch.Dispose();
        _database.Dispose();
        GC.KeepAlive(_cache);
    }

    /// <summary>Opens the database with direct I/O, or without it if the file system does not support it.</summary>
    private static RocksDb Open(string folder, StateStoreSettings settings, Cache cache)
    {
        try
        {
            return RocksDb.Open(RocksOptions.Of(settings, cache, isDirect: true), folder);
        }
        catch (RocksDbException refused) when (refused.Message.Contains("irect I/O", StringComparison.Ordinal))
        {
            return RocksDb.Open(RocksOptions.Of(settings, cache, isDirect: false), folder);
        }
    }

    private static RocksDb Translate(string folder, Func<RocksDb> open)
    {
        try
        {
            return open();
        }
        catch (RocksDbException failure)
        {
            StorageException meaning = RocksFailure.Of(folder, failure.Message, failure);
            if (meaning is CorruptStoreException)
                throw meaning;
            throw new StorageException(
                folder, $"cannot open the state store: {failure.Message}", "Check the folder and the disk", failure);
        }
    }
}
