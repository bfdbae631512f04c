using System.Buffers;
using System.Globalization;

namespace Aurigraph.Storage.States;

/// <summary>Reads of a RocksDB database, or of a snapshot of it. Dispose it before the database.</summary>
internal sealed unsafe class RocksReads : IKeyValueImage
{
    /// <summary>How many keys one call looks up. A larger number would pin more blocks at once.</summary>
    private const int KeysAtOnce = 256;

    /// <summary>A scan of a snapshot reads this much of a file at a time. The library itself would begin with 8 KB.</summary>
    private const int ScanBytes = 256 << 10;

    /// <summary>Performance level that counts events but measures no times.</summary>
    private const int CountsOnly = 2;

    /// <summary>The library's number for the count of blocks read from files.</summary>
    private const int BlocksRead = 2;

    /// <summary>The library's number for the bytes of those blocks.</summary>
    private const int BytesRead = 3;

    /// <summary>The library's number for reads that fail where they would need a file.</summary>
    private const int CacheTier = 1;

    [ThreadStatic]
    private static nint _counts;

    private readonly string _folder;
    private readonly nint _database;
    private readonly nint _family;
    private readonly nint _snapshot;
    private readonly nint _options = RocksLibrary.CreateReadOptions();
    private readonly nint _cachedOnly = RocksLibrary.CreateReadOptions();
    private bool _closed;

    /// <summary>Prepares reads.</summary>
    /// <param name="folder">The folder of the database, for errors.</param>
    /// <param name="database">The open database.</param>
    /// <param name="isSnapshot">Whether to read the database as it is now. Such reads do not change the cache, so that sending a snapshot
    /// to another node does not evict what the node needs to apply transactions.</param>
    public RocksReads(string folder, nint database, bool isSnapshot)
    {
        (_folder, _database, _family) = (folder, database, RocksLibrary.DefaultFamily(database));
        RocksLibrary.SetReadTier(_cachedOnly, CacheTier);
        if (!isSnapshot)
            return;
        _snapshot = RocksLibrary.CreateSnapshot(database);
        RocksLibrary.SetSnapshot(_options, _snapshot);
        RocksLibrary.SetFillCache(_options, 0);
        RocksLibrary.SetReadAhead(_options, ScanBytes);
    }

    /// <inheritdoc/>
    public byte[]? Get(ReadOnlySpan<byte> key)
    {
        ObjectDisposedException.ThrowIf(_closed, this);
        nint pinned = RocksLibrary.Get(_database, _options, key, (nuint)key.Length, out nint error);
        Check(error);
        return TakeValue(pinned);
    }

    /// <inheritdoc/>
    public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor)
    {
        ObjectDisposedException.ThrowIf(_closed, this);
        nint iterator = RocksLibrary.CreateIterator(_database, _options);
        try
        {
            RocksLibrary.Seek(iterator, from, (nuint)from.Length);
            for (; RocksLibrary.IsValid(iterator) != 0; RocksLibrary.Next(iterator))
            {
                var key = new ReadOnlySpan<byte>(RocksLibrary.Key(iterator, out nuint keyLength), checked((int)keyLength));
                if (key.SequenceCompareTo(until) >= 0
                    || !visitor(key, new ReadOnlySpan<byte>(RocksLibrary.Value(iterator, out nuint length), checked((int)length))))
                    break;
            }
            // A damaged block also ends the iteration; without this check, the remaining keys would seem to be missing.
            RocksLibrary.IteratorError(iterator, out nint error);
            Check(error);
        }
        finally
        {
            RocksLibrary.DestroyIterator(iterator);
        }
    }

    /// <inheritdoc cref="IKeyValueDatabase.TryReadCachedNumbers"/>
    /// <remarks>Not for snapshots.</remarks>
    public bool TryReadCachedNumbers(ReadOnlySpan<byte> key, Span<long> numbers, long absent)
    {
        ObjectDisposedException.ThrowIf(_closed, this);
        nint pinned = RocksLibrary.Get(_database, _cachedOnly, key, (nuint)key.Length, out nint error);
        if (error != 0)
        {
            RocksLibrary.Free(error);
            return false;
        }
        if (pinned == 0)
        {
            AccountRow.Read([], numbers, absent);
            return true;
        }
        var value = new ReadOnlySpan<byte>(RocksLibrary.ValueOf(pinned, out nuint length), checked((int)length));
        // No row is that short, so such an answer can only mean that the key may exist.
        bool isRow = value.Length >= numbers.Length * sizeof(long);
        if (isRow)
            AccountRow.Read(value, numbers);
        RocksLibrary.Unpin(pinned);
        return isRow;
    }

    /// <inheritdoc cref="IKeyValueDatabase.ReadNumbers"/>
    public LookupCost ReadNumbers(ReadOnlySpan<byte> keys, int keySize, Span<long> numbers, long absent)
    {
        ObjectDisposedException.ThrowIf(_closed, this);
        ResetCounts();
        int all = keys.Length / keySize, width = numbers.Length / Math.Max(1, all);
        fixed (byte* first = keys)
        {
            for (int at = 0; at < all; at += KeysAtOnce)
            {
                Span<long> part = numbers.Slice(at * width, Math.Min(KeysAtOnce, all - at) * width);
                ReadNumbers(first + (at * keySize), keySize, part, width, absent);
            }
        }
        return CostSoFar();
    }

    /// <inheritdoc cref="IKeyValueDatabase.ReadValues"/>
    public LookupCost ReadValues(ReadOnlySpan<byte[]> keys, Span<byte[]?> values)
    {
        ObjectDisposedException.ThrowIf(_closed, this);
        ResetCounts();
        for (int at = 0; at < keys.Length; at += KeysAtOnce)
        {
            int count = Math.Min(KeysAtOnce, keys.Length - at);
            ReadTogether(keys.Slice(at, count), values.Slice(at, count));
        }
        return CostSoFar();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_closed)
            return;
        _closed = true;
        RocksLibrary.DestroyReadOptions(_options);
        RocksLibrary.DestroyReadOptions(_cachedOnly);
        RocksLibrary.ReleaseFamily(_family);
        if (_snapshot != 0)
            RocksLibrary.ReleaseSnapshot(_database, _snapshot);
    }

    private void ReadNumbers(byte* first, int keySize, Span<long> numbers, int width, long absent)
    {
        int count = numbers.Length / width;
        byte** keys = stackalloc byte*[count];
        nuint* lengths = stackalloc nuint[count];
        nint* values = stackalloc nint[count];
        nint* errors = stackalloc nint[count];
        for (int i = 0; i < count; i++)
        {
            keys[i] = first + (i * keySize);
            lengths[i] = (nuint)keySize;
            values[i] = errors[i] = 0;
        }
        RocksLibrary.GetMany(_database, _options, _family, (nuint)count, keys, lengths, values, errors, isSorted: 1);
        for (int i = 0; i < count; i++)
        {
            ReadOnlySpan<byte> row = values[i] == 0 ? [] : new(RocksLibrary.ValueOf(values[i], out nuint length), checked((int)length));
            AccountRow.Read(row, numbers.Slice(i * width, width), absent);
            if (values[i] != 0)
                RocksLibrary.Unpin(values[i]);
        }
        CheckAll(new ReadOnlySpan<nint>(errors, count));
    }

    private void ReadTogether(ReadOnlySpan<byte[]> rows, Span<byte[]?> found)
    {
        var joined = new ArrayBufferWriter<byte>();
        foreach (byte[] row in rows)
            joined.Write(row);
        byte** keys = stackalloc byte*[rows.Length];
        nuint* lengths = stackalloc nuint[rows.Length];
        nint* values = stackalloc nint[rows.Length];
        nint* errors = stackalloc nint[rows.Length];
        fixed (byte* first = joined.WrittenSpan)
        {
            for (int i = 0, at = 0; i < rows.Length; at += rows[i++].Length)
            {
                keys[i] = first + at;
                lengths[i] = (nuint)rows[i].Length;
                values[i] = errors[i] = 0;
            }
            RocksLibrary.GetMany(_database, _options, _family, (nuint)rows.Length, keys, lengths, values, errors, isSorted: 0);
        }
        for (int i = 0; i < rows.Length; i++)
            found[i] = TakeValue(values[i]);
        CheckAll(new ReadOnlySpan<nint>(errors, rows.Length));
    }

    /// <summary>Copies and releases a value; null for 0, which stands for a key that does not exist.</summary>
    private static byte[]? TakeValue(nint pinned)
    {
        if (pinned == 0)
            return null;
        byte[] value = new ReadOnlySpan<byte>(RocksLibrary.ValueOf(pinned, out nuint length), checked((int)length)).ToArray();
        RocksLibrary.Unpin(pinned);
        return value;
    }

    /// <summary>Reports the first of some errors, and frees the others.</summary>
    private void CheckAll(ReadOnlySpan<nint> errors)
    {
        nint first = 0;
        foreach (nint error in errors)
        {
            if (first == 0)
                first = error;
            else if (error != 0)
                RocksLibrary.Free(error);
        }
        Check(first);
    }

    private void Check(nint error)
    {
        if (error != 0)
            throw DatabaseFailure.Of(_folder, "read", RocksLibrary.TakeText(error));
    }

    private static void ResetCounts()
    {
        RocksLibrary.SetCounting(CountsOnly);
        if (_counts == 0)
            _counts = RocksLibrary.CreateCounts();
        RocksLibrary.ResetCounts(_counts);
    }

    /// <summary>What this thread has read since its counters were reset. The library reports index and filter blocks separately only in its
    /// text report.</summary>
    private static LookupCost CostSoFar()
    {
        long blocks = (long)RocksLibrary.Count(_counts, BlocksRead);
        if (blocks == 0)
            return new LookupCost(DataBlocks: 0, OtherBlocks: 0, Bytes: 0);
        string text = RocksLibrary.TakeText(RocksLibrary.ReportCounts(_counts, withoutZeros: 1));
        long others = CountIn(text, "index_block_read_count = ") + CountIn(text, "filter_block_read_count = ");
        return new LookupCost(blocks - others, others, (long)RocksLibrary.Count(_counts, BytesRead));
    }

    private static long CountIn(string text, string name)
    {
        int at = text.StartsWith(name, StringComparison.Ordinal) ? 0
            : text.IndexOf($", {name}", StringComparison.Ordinal) is >= 0 and var found ? found + 2 : -1;
        if (at < 0)
            return 0;
        ReadOnlySpan<char> number = text.AsSpan(at + name.Length);
        int end = number.IndexOf(',');
        return long.Parse(end < 0 ? number : number[..end], NumberStyles.None, CultureInfo.InvariantCulture);
    }
}
