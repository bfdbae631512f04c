using System.Globalization;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States;
using RocksDbSharp;

namespace Aurigraph.Benchmarks.Stores;

/// <summary>The baseline: pages of 512 balances in RocksDB, with an index and a filter in one piece. Changing one balance writes its whole
/// page.</summary>
/// <param name="accounts">Number of accounts.</param>
internal sealed class PagedStore(long accounts) : IMeasuredStore, IDisposable
{
    private readonly byte[] _key = new byte[PageKey.Size];
    private readonly byte[] _page = new byte[AccountBook.PageSize * sizeof(long)];
    private RocksDb? _database;
    private RocksReads? _reads;

    public string Name => "pages, earlier options";

    public IReadOnlyList<int> KeysAtOnce => [1];

    public IDisposable Open(string folder, StateStoreSettings settings)
    {
        var cache = Cache.CreateLru((ulong)settings.Cache.Bytes);
        BlockBasedTableOptions table = new BlockBasedTableOptions().SetBlockCache(cache).SetCacheIndexAndFilterBlocks(true)
            .SetFilterPolicy(BloomFilterPolicy.Create(settings.BloomFilterBits, false));
        DbOptions options = new DbOptions().SetCreateIfMissing().SetBlockBasedTableFactory(table).SetWriteBufferSize(
            (ulong)settings.WriteBuffer.Bytes)
            .SetMaxWriteBufferNumber(settings.WriteBuffers).SetCompression(Compression.Snappy).SetMaxBackgroundCompactions(
                1).SetKeepLogFileNum(2);
        _database = RocksDb.Open(options, folder);
        _reads = new RocksReads(folder, _database.Handle, isSnapshot: false);
        return this;
    }

    public void Dispose()
    {
        _reads?.Dispose();
        _database?.Dispose();
    }

    public void Write(IReadOnlyList<long> changed)
    {
        using var batch = new WriteBatch();
        foreach (long page in changed.Select(a => a / AccountBook.PageSize).Distinct())
        {
            for (int i = 0; i < AccountBook.PageSize; i++)
                BitConverter.TryWriteBytes(_page.AsSpan(i * sizeof(long)),
                    1_000_000 - (((page * AccountBook.PageSize) + i) * 7_919 % 1_000));
            PageKey.Write(_key, (int)page);
            batch.Put(_key, _page);
        }
        _database!.Write(batch);
    }

    public void Settle()
    {
        _database!.Flush(new FlushOptions().SetWaitForFlush(true));
        CompactionWait.Await(property => long.Parse(_database.GetProperty(property), CultureInfo.InvariantCulture));
    }

    public LookupCost LookUp(ReadOnlySpan<long> looked)
    {
        Span<long> first = stackalloc long[1];
        PageKey.Write(_key, (int)(looked[0] / AccountBook.PageSize));
        LookupCost cost = _reads!.ReadNumbers(_key, _key.Length, first, absent: -1);
        if (first[0] == -1)
            throw new InvalidOperationException($"The store lost a page of the {accounts} accounts written.");
        return cost;
    }
}
