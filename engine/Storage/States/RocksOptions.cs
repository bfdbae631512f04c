using RocksDbSharp;

namespace Aurigraph.Storage.States;

/// <summary>How a RocksDB database is opened; docs/internals/design/storage.md has the reasons.
/// <para>Memory: data, index and filter blocks share one cache of a fixed size. Indexes and filters are partitioned, and a lookup needs one
/// partition of each. Without partitions they would grow with the file, and one that does not fit the cache would be read completely for
/// every lookup.</para>
/// <para>Reads: a lookup that misses the cache reads one small block with direct I/O, without read-ahead. The page cache would only hold
/// the same blocks a second time.</para></summary>
internal static class RocksOptions
{
    private const ulong LevelMultiplier = 4;

    /// <summary>Creates the options.</summary>
    /// <param name="settings">Sizes, filters, compression.</param>
    /// <param name="cache">The cache.</param>
    /// <param name="isDirect">Whether reads bypass the page cache.</param>
    public static DbOptions Of(StateStoreSettings settings, Cache cache, bool isDirect)
    {
        BlockBasedTableOptions table = new BlockBasedTableOptions()
            .SetBlockSize((ulong)settings.BlockSize.Bytes)
            .SetBlockCache(cache)
            .SetCacheIndexAndFilterBlocks(true)
            .SetPinL0FilterAndIndexBlocksInCache(true)
            .SetIndexType((BlockBasedTableIndexType)RocksLibrary.TwoLevelIndex);
        RocksLibrary.SetPartitionFilters(table.Handle, 1);
        RocksLibrary.SetMetadataBlockSize(table.Handle, (ulong)settings.BlockSize.Bytes);
        RocksLibrary.SetPinTopLevel(table.Handle, 1);
        RocksLibrary.SetHighPriority(table.Handle, 1);
        if (settings.BloomFilterBits > 0)
            table.SetFilterPolicy(BloomFilterPolicy.Create(settings.BloomFilterBits, false)).SetWholeKeyFiltering(true);
        return new DbOptions()
            .SetCreateIfMissing()
            .SetBlockBasedTableFactory(table)
            .SetWriteBufferSize((ulong)settings.WriteBuffer.Bytes)
            .SetMaxWriteBufferNumber(Math.Max(2, settings.WriteBuffers))
            .SetMaxBytesForLevelBase(LevelMultiplier * (ulong)settings.WriteBuffer.Bytes)
            .SetTargetFileSizeBase((ulong)settings.WriteBuffer.Bytes)
            .SetLevelCompactionDynamicLevelBytes(true)
            .SetCompression(settings.IsCompressed ? Compression.Snappy : Compression.No)
            .SetUseDirectReads(isDirect)
            .SetAdviseRandomOnOpen(true)
            .SetMaxOpenFiles(settings.OpenFiles)
            .SetMaxBackgroundCompactions(1)
            .SetKeepLogFileNum(2);
    }
}
