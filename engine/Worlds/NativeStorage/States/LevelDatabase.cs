using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Segments;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.States;

/// <summary>A LevelDB database. One thread writes while any number of threads read.</summary>
internal sealed class LevelDatabase : IKeyValueDatabase
{
    private const int KeysAtOnce = 10_000;

    private readonly string _folder;
    private readonly nint _options;
    private readonly nint _cache;
    private readonly nint _filter;
    private readonly nint _read;
    private readonly nint _synced;
    private readonly nint _unsynced;
    private readonly nint _batch;
    private readonly nint _database;
    private readonly bool _isCompressed;
    private long _stagedBytes;
    private bool _hasUnsyncedWrites;
    private bool _closed;

    private LevelDatabase(string folder, StateStoreSettings settings)
    {
        (_folder, _isCompressed) = (folder, settings.IsCompressed);
        _options = LevelDbLibrary.CreateOptions();
        _cache = LevelDbLibrary.CreateCache((nuint)settings.Cache.Bytes);
        _filter = settings.BloomFilterBits > 0 ? LevelDbLibrary.CreateBloomFilter(settings.BloomFilterBits) : 0;
        LevelDbLibrary.SetCreateIfMissing(_options, 1);
        LevelDbLibrary.SetParanoidChecks(_options, 1);
        // LevelDB always has two write buffers, so they share the total size.
        LevelDbLibrary.SetWriteBufferSize(_options, (nuint)(settings.WriteBuffer.Bytes * settings.WriteBuffers / 2));
        LevelDbLibrary.SetCache(_options, _cache);
        LevelDbLibrary.SetOpenFiles(_options, settings.OpenFiles);
        if (_filter != 0)
            LevelDbLibrary.SetFilterPolicy(_options, _filter);
        LevelDbLibrary.SetCompression(_options, settings.IsCompressed ? 1 : 0);
        _read = LevelDbLibrary.CreateReadOptions();
        LevelDbLibrary.SetVerifyChecksums(_read, 1);
        _synced = LevelDbLibrary.CreateWriteOptions();
        LevelDbLibrary.SetSync(_synced, 1);
        _unsynced = LevelDbLibrary.CreateWriteOptions();
        _batch = LevelDbLibrary.CreateBatch();
        _database = LevelDbLibrary.Open(_options, folder, out nint error);
        if (error == 0)
            return;
        string message = Text(error);
        Release();
        throw DatabaseFailure.Of(folder, "open", message);
    }

    /// <summary>Opens a database; creates it if it is missing.</summary>
    /// <exception cref="StorageException">The library is missing, or the database cannot be opened.</exception>
    /// <exception cref="IOException">Its write-ahead log cannot be read.</exception>
    public static LevelDatabase Open(string folder, StateStoreSettings settings)
    {
        LevelDbLibrary.Require(folder);
        DropUnfinishedWrite(folder);
        return new LevelDatabase(folder, settings);
    }

    /// <inheritdoc/>
    public byte[]? Get(ReadOnlySpan<byte> key) => Get(key, _read);

    /// <inheritdoc/>
    public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor) => Visit(from, until, visitor, _read);

    /// <inheritdoc/>
    public unsafe LookupCost ReadNumbers(ReadOnlySpan<byte> keys, int keySize, Span<long> numbers, long absent)
    {
        int count = keys.Length / keySize, width = numbers.Length / Math.Max(1, count);
        for (int i = 0; i < count; i++)
        {
            nint value = LevelDbLibrary.Get(
                _database, _read, keys.Slice(i * keySize, keySize), (nuint)keySize, out nuint length, out nint error);
            Check(error);
            AccountRow.Read(value == 0 ? [] : new((void*)value, checked((int)length)), numbers.Slice(i * width, width), absent);
            if (value != 0)
                LevelDbLibrary.Free(value);
        }
        return default;
    }

    /// <inheritdoc/>
    public double StoredShare(ReadOnlySpan<byte> sample) => _isCompressed ? CompressionBound.ShareOf(sample) : 1;

    /// <inheritdoc/>
    public IKeyValueImage TakeImage() => new LevelImage(this);

    /// <inheritdoc/>
    public void Load(InitialRows rows)
    {
        var writer = new RowWriter(this, rows.RowSize, rows.Width);
        for (long account = 0; account < rows.Count; account++)
            writer.Put(0, account, new AccountValue(rows.Balance));
        Commit(isSynced: false);
    }

    /// <inheritdoc/>
    public void Put(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
    {
        LevelDbLibrary.Put(_batch, key, (nuint)key.Length, value, (nuint)value.Length);
        _stagedBytes += key.Length + value.Length;
    }

    /// <inheritdoc/>
    public void Remove(ReadOnlySpan<byte> key)
    {
        LevelDbLibrary.Delete(_batch, key, (nuint)key.Length);
        _stagedBytes += key.Length;
    }

    /// <summary>Removes the keys one by one, since LevelDB has no range deletion.</summary>
    public void Clear(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until)
    {
        // Write what is staged first, so that the search below finds its keys, too.
        if (_stagedBytes > 0)
            Commit(isSynced: false);
        foreach (byte[] key in FirstKeys(from.ToArray(), until.ToArray(), int.MaxValue))
            Remove(key);
    }

    /// <inheritdoc/>
    public void ClearNow(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until)
    {
        byte[] next = from.ToArray();
        byte[] end = until.ToArray();
        List<byte[]> keys;
        do
        {
            Commit(isSynced: false);
            keys = FirstKeys(next, end, KeysAtOnce);
            foreach (byte[] key in keys)
                Remove(key);
            if (keys.Count > 0)
                next = keys[^1];
        }
        while (keys.Count == KeysAtOnce);
        Commit(isSynced: false);
    }

    /// <inheritdoc/>
    public long Commit(bool isSynced)
    {
        if (isSynced && _hasUnsyncedWrites)
            SyncJournals();
        LevelDbLibrary.Write(_database, isSynced ? _synced : _unsynced, _batch, out nint error);
        Check(error);
        _hasUnsyncedWrites = !isSynced;
        // The write may have begun a write-ahead log, whose name LevelDB does not sync.
        if (isSynced)
            FileCalls.SyncFolder(_folder);
        LevelDbLibrary.ClearBatch(_batch);
        long bytes = _stagedBytes;
        _stagedBytes = 0;
        return bytes;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_closed)
            return;
        _closed = true;
        LevelDbLibrary.Close(_database);
        Release();
    }

    /// <summary>A write that has failed, or that a power loss has torn, may have its full length but not all its bytes. LevelDB would
    /// refuse that as damage. It overlooks only a write that is cut short.</summary>
    private static void DropUnfinishedWrite(string folder)
    {
        string[] journals = Directory.Exists(folder) ? Directory.GetFiles(folder, "*.log") : [];
        if (journals.OrderBy(path => path.Length).ThenBy(path => path, StringComparer.Ordinal).LastOrDefault() is not { } last
            || DatabaseJournal.Check(last) is not { } unfinished)
            return;
        using SafeFileHandle file = File.OpenHandle(last, FileMode.Open, FileAccess.Write);
        RandomAccess.SetLength(file, unfinished.Offset);
    }

    /// <summary>LevelDB closes a full write-ahead log without a sync. A synced write to the next one could then outlast the writes that it
    /// builds on, such as the rows of a snapshot. On Windows, LevelDB lets nobody else open these files.</summary>
    private void SyncJournals()
    {
        if (OperatingSystem.IsWindows())
            return;
        foreach (string journal in Directory.GetFiles(_folder, "*.log"))
            Durable.SyncIfPresent(LocalMachine.At(journal));
        FileCalls.SyncFolder(_folder);
    }

    private unsafe byte[]? Get(ReadOnlySpan<byte> key, nint options)
    {
        nint value = LevelDbLibrary.Get(_database, options, key, (nuint)key.Length, out nuint length, out nint error);
        Check(error);
        if (value == 0)
            return null;
        byte[] copy = new ReadOnlySpan<byte>((void*)value, checked((int)length)).ToArray();
        LevelDbLibrary.Free(value);
        return copy;
    }

    private unsafe void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor, nint options)
    {
        nint iterator = LevelDbLibrary.CreateIterator(_database, options);
        try
        {
            LevelDbLibrary.Seek(iterator, from, (nuint)from.Length);
            for (; LevelDbLibrary.IsValid(iterator) != 0; LevelDbLibrary.Next(iterator))
            {
                var key = new ReadOnlySpan<byte>((void*)LevelDbLibrary.Key(iterator, out nuint keyLength), checked((int)keyLength));
                if (key.SequenceCompareTo(until) >= 0 ||
                    !visitor(key, new ReadOnlySpan<byte>((void*)LevelDbLibrary.Value(iterator, out nuint length), checked((int)length))))
                    break;
            }
            LevelDbLibrary.GetError(iterator, out nint error);
            Check(error);
        }
        finally
        {
            LevelDbLibrary.DestroyIterator(iterator);
        }
    }

    private List<byte[]> FirstKeys(byte[] from, byte[] until, int most)
    {
        List<byte[]> keys = [];
        Visit(from, until, (key, _) =>
        {
            keys.Add(key.ToArray());
            return keys.Count < most;
        });
        return keys;
    }

    private void Release()
    {
        LevelDbLibrary.DestroyBatch(_batch);
        LevelDbLibrary.DestroyWriteOptions(_synced);
        LevelDbLibrary.DestroyWriteOptions(_unsynced);
        LevelDbLibrary.DestroyReadOptions(_read);
        LevelDbLibrary.DestroyOptions(_options);
        if (_filter != 0)
            LevelDbLibrary.DestroyFilterPolicy(_filter);
        LevelDbLibrary.DestroyCache(_cache);
    }

    private void Check(nint error)
    {
        if (error == 0)
            return;
        string message = Text(error);
        if (DatabaseFailure.Of(_folder, "read", message) is CorruptStoreException damage)
            throw damage;
        throw new IOException(message);
    }

    private static string Text(nint error)
    {
        string message = Marshal.PtrToStringUTF8(error) ?? "no reason given";
        LevelDbLibrary.Free(error);
        return message;
    }

    /// <summary>A snapshot of a LevelDB database. Its reads do not change the cache.</summary>
    private sealed class LevelImage : IKeyValueImage
    {
        private readonly LevelDatabase _of;
        private readonly nint _snapshot;
        private readonly nint _options = LevelDbLibrary.CreateReadOptions();

        public LevelImage(LevelDatabase of)
        {
            _of = of;
            _snapshot = LevelDbLibrary.CreateSnapshot(of._database);
            LevelDbLibrary.SetSnapshot(_options, _snapshot);
            LevelDbLibrary.SetVerifyChecksums(_options, 1);
            LevelDbLibrary.SetFillCache(_options, 0);
        }

        public byte[]? Get(ReadOnlySpan<byte> key) => _of.Get(key, _options);

        public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor) =>
            _of.Visit(from, until, visitor, _options);

        public void Dispose()
        {
            LevelDbLibrary.DestroyReadOptions(_options);
            LevelDbLibrary.ReleaseSnapshot(_of._database, _snapshot);
        }
    }
}
