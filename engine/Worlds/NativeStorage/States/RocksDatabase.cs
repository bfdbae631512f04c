namespace Aurigraph.Storage.States;

/// <summary>A RocksDB database. One thread writes while any number of threads read.</summary>
internal sealed class RocksDatabase : IKeyValueDatabase
{
    private readonly string _folder;
    private readonly nint _database;
    private readonly RocksOptions _options;
    private readonly RocksReads _reads;
    private readonly RocksTables _tables;
    private readonly nint _writeOptions = RocksLibrary.CreateWriteOptions();
    private readonly Lock _closing = new();
    private readonly bool _isCompressed;
    private nint _batch = RocksLibrary.CreateBatch();

    // The size of the last write, and of the largest one that the present batch has held.
    private long _lastBytes;
    private long _batchBytes;
    private bool _isEmpty;
    private bool _closed;

    private RocksDatabase(string folder, nint database, StateStoreSettings settings, RocksOptions options, bool isEmpty)
    {
        (_folder, _database, _options, _isEmpty, _isCompressed) = (folder, database, options, isEmpty, settings.IsCompressed);
        _reads = new RocksReads(folder, database, isSnapshot: false);
        _tables = new RocksTables(folder, database, settings, options);
    }

    /// <summary>Opens a database for writing; creates it if it is missing.</summary>
    /// <exception cref="StorageException">The database cannot be opened.</exception>
    public static RocksDatabase Open(string folder, StateStoreSettings settings) => Translate(folder, () =>
    {
        try
        {
            return Open(folder, settings, RocksOptions.Of(settings, isDirect: true));
        }
        catch (IOException refused) when (refused.Message.Contains("irect I/O", StringComparison.Ordinal))
        {
            return Open(folder, settings, RocksOptions.Of(settings, isDirect: false));
        }
    });

    /// <summary>Opens the database of a stopped node for reading.</summary>
    /// <exception cref="StorageException">The database cannot be opened.</exception>
    public static RocksDatabase OpenReadOnly(string folder) => Translate(folder, () =>
    {
        var options = new RocksOptions();
        nint database = RocksLibrary.OpenReadOnly(options.Handle, folder, refusesLogFiles: 0, out nint error);
        if (error != 0)
            options.Dispose();
        RocksLibrary.Check(error);
        return new RocksDatabase(folder, database, new StateStoreSettings(), options, isEmpty: false);
    });

    /// <inheritdoc/>
    public byte[]? Get(ReadOnlySpan<byte> key) => _reads.Get(key);

    /// <inheritdoc/>
    public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor) => _reads.Visit(from, until, visitor);

    /// <inheritdoc/>
    public LookupCost ReadNumbers(ReadOnlySpan<byte> keys, int keySize, Span<long> numbers, long absent) =>
        _reads.ReadNumbers(keys, keySize, numbers, absent);

    /// <inheritdoc/>
    public LookupCost ReadValues(ReadOnlySpan<byte[]> keys, Span<byte[]?> values) => _reads.ReadValues(keys, values);

    /// <inheritdoc/>
    public bool TryReadCachedNumbers(ReadOnlySpan<byte> key, Span<long> numbers, long absent) =>
        _reads.TryReadCachedNumbers(key, numbers, absent);

    /// <inheritdoc/>
    public double StoredShare(ReadOnlySpan<byte> sample) => _isCompressed ? CompressionBound.ShareOf(sample) : 1;

    /// <inheritdoc/>
    public IKeyValueImage TakeImage() => new RocksReads(_folder, _database, isSnapshot: true);

    /// <inheritdoc/>
    public void Load(InitialRows rows)
    {
        _tables.Load(rows, _isEmpty);
        _isEmpty = false;
    }

    /// <inheritdoc/>
    public void Put(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        RocksLibrary.Put(_batch, key, (nuint)key.Length, value, (nuint)value.Length);

    /// <inheritdoc/>
    public void Remove(ReadOnlySpan<byte> key) => RocksLibrary.Delete(_batch, key, (nuint)key.Length);

    /// <inheritdoc/>
    public void Clear(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until) =>
        RocksLibrary.DeleteRange(_batch, from, (nuint)from.Length, until, (nuint)until.Length);

    /// <inheritdoc/>
    public void ClearNow(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until)
    {
        Clear(from, until);
        Commit(isSynced: false);
        // Only a compaction frees the disk space, and without further writes none would come.
        Flush();
        RocksLibrary.SuggestCompaction(_database, from, (nuint)from.Length, until, (nuint)until.Length, out nint error);
        RocksLibrary.Check(error);
    }

    /// <inheritdoc/>
    public unsafe long Commit(bool isSynced)
    {
        _isEmpty = false;
        _ = RocksLibrary.BytesOf(_batch, out nuint bytes);
        RocksLibrary.SetSync(_writeOptions, isSynced ? (byte)1 : (byte)0);
        RocksLibrary.Write(_database, _writeOptions, _batch, out nint error);
        RocksLibrary.Check(error);
        EmptyBatch((long)bytes);
        return (long)bytes;
    }

    /// <summary>Writes the write buffers to files, and returns when that is done.</summary>
    public void Flush()
    {
        nint options = RocksLibrary.CreateFlushOptions();
        RocksLibrary.Flush(_database, options, out nint error);
        RocksLibrary.DestroyFlushOptions(options);
        RocksLibrary.Check(error);
    }

    /// <summary>Reads a number from the database's own statistics.</summary>
    /// <param name="property">The name of the RocksDB property.</param>
    /// <exception cref="ArgumentException">RocksDB has no such number.</exception>
    public long Property(string property) => RocksLibrary.Property(_database, property, out ulong value) == 0
        ? (long)value
        : throw new ArgumentException($"RocksDB has no numeric property '{property}'.", nameof(property));

    /// <summary>The memory that it holds; none once it is closed. Any thread may ask at any time.</summary>
    public StoreMemory Memory()
    {
        lock (_closing)
            return _closed ? default : new StoreMemory(Property("rocksdb.block-cache-usage"), Property("rocksdb.size-all-mem-tables"));
    }

    /// <inheritdoc/>
    StoreMemory? IKeyValueDatabase.Memory() => Memory();

    /// <inheritdoc/>
    public void Merge() => RocksLibrary.Compact(_database, 0, 0, 0, 0);

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_closing)
        {
            if (_closed)
                return;
            _closed = true;
        }
        _tables.Dispose();
        _reads.Dispose();
        RocksLibrary.DestroyBatch(_batch);
        RocksLibrary.DestroyWriteOptions(_writeOptions);
        RocksLibrary.Close(_database);
        _options.Dispose();
    }

    /// <summary>A cleared batch keeps the memory of its largest write. That saves copying and page faults while writes stay large.
    /// Otherwise the batch is replaced.</summary>
    private void EmptyBatch(long bytes)
    {
        bool staysLarge = bytes <= 2 * _lastBytes && _batchBytes <= 2 * bytes;
        (_lastBytes, _batchBytes) = (bytes, staysLarge ? Math.Max(_batchBytes, bytes) : 0);
        if (staysLarge)
        {
            RocksLibrary.ClearBatch(_batch);
            return;
        }
        RocksLibrary.DestroyBatch(_batch);
        _batch = RocksLibrary.CreateBatch();
    }

    /// <summary>Opens a database, which then owns the options.</summary>
    private static RocksDatabase Open(string folder, StateStoreSettings settings, RocksOptions options)
    {
        bool isNew = !File.Exists(Path.Combine(folder, "CURRENT"));
        nint database = RocksLibrary.Open(options.Handle, folder, out nint error);
        if (error != 0)
            options.Dispose();
        RocksLibrary.Check(error);
        return new RocksDatabase(folder, database, settings, options, isNew);
    }

    private static RocksDatabase Translate(string folder, Func<RocksDatabase> open)
    {
        try
        {
            return open();
        }
        catch (DllNotFoundException missing)
        {
            throw new StorageException(
                folder, "the program has no RocksDB library for this machine", "Set storage.engine to leveldb or memory", missing);
        }
        catch (IOException failure)
        {
            throw DatabaseFailure.Of(folder, "open", failure.Message);
        }
    }
}
