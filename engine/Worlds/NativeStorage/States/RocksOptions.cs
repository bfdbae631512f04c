using System.Globalization;

namespace Aurigraph.Storage.States;

/// <summary>How a RocksDB database is opened.
/// <para>Memory: data, index and filter blocks share one cache of a fixed size. Indexes and filters are partitioned, and a lookup needs one
/// partition of each. Without partitions they would grow with the file, and one that does not fit the cache would be read completely for
/// every lookup.</para>
/// <para>Reads: a lookup that misses the cache reads one small block with direct I/O, without read-ahead. The page cache would only hold
/// the same blocks a second time.</para>
/// <para>Writes: flushes and compactions use direct I/O too, because new pages of the page cache cost as much CPU time as merging. Other
/// files are written back while they grow, since dirty pages count against a container's memory limit and cannot be
/// reclaimed.</para></summary>
internal sealed class RocksOptions : IDisposable
{
    /// <summary>After how many bytes of a file the kernel is told to write them back.</summary>
    public const int BytesPerSync = 512 << 10;

    private const long LevelMultiplier = 4;

    /// <summary>The files of each level are so many times as large as those above, so their number grows slower than the state.</summary>
    private const long FileGrowth = 2;

    /// <summary>Writes are slowed when merges have so many write buffers left to rewrite. That is about twice what one merge of level 0
    /// sets off in a deep tree. The library's own limit of 64 GB would hide an overload for hours.</summary>
    private const long PendingBuffersMax = 256;

    /// <summary>A flush has at least one checkpoint, however small the write buffer is.</summary>
    private const long PendingUnitMin = 1_000_000;

    /// <summary>A write buffer grows in blocks of this size. The allocator reuses such blocks, whereas it returns larger ones to the
    /// system, so that each new buffer would cost a page fault for every 4 KB.</summary>
    private const long BufferBlockBytes = 120 << 10;

    private const long BlocksPerBufferMin = 8;

    /// <summary>A Bloom filter takes a hundredth of each write buffer. Searching large buffers for accounts that they lack would be half
    /// of a cached lookup.</summary>
    private const string BufferFilter = "memtable_whole_key_filtering=true;memtable_prefix_bloom_size_ratio=0.01;";

    /// <summary>Size of the buffer for each file that a flush or compaction reads or writes, bytes.</summary>
    private const int FileBufferBytes = 256 << 10;

    /// <summary>Creates the library's default options.</summary>
    public RocksOptions() => Handle = RocksLibrary.CreateOptions();

    /// <summary>The options, for the library.</summary>
    public nint Handle { get; }

    /// <summary>Creates the options of a store.</summary>
    /// <param name="settings">Sizes, filters, compression.</param>
    /// <param name="isDirect">Whether table files bypass the page cache.</param>
    /// <exception cref="IOException">The library refuses an option.</exception>
    public static RocksOptions Of(StateStoreSettings settings, bool isDirect)
    {
        using var basis = new RocksOptions();
        nint table = RocksLibrary.CreateTableOptions();
        nint cache = RocksLibrary.CreateCache((nuint)settings.Cache.Bytes);
        RocksLibrary.SetCache(table, cache);
        RocksLibrary.ReleaseCache(cache); // The options keep it, and then the store.
        RocksLibrary.SetTableOptions(basis.Handle, table);
        RocksLibrary.DestroyTableOptions(table);
        var options = new RocksOptions();
        RocksLibrary.ParseOptions(basis.Handle, TableFormat(settings) + Tree(settings) + Files(settings, isDirect), options.Handle,
            out nint error);
        if (error != 0)
            options.Dispose();
        RocksLibrary.Check(error);
        return options;
    }

    /// <summary>The options that decide what a table file looks like, in the syntax of RocksDB's option strings.</summary>
    public static string TableFormat(StateStoreSettings settings) =>
        Option("compression", settings.IsCompressed ? "kSnappyCompression" : "kNoCompression")
        + "block_based_table_factory={"
        + Option("block_size", settings.BlockSize.Bytes)
        + Option("metadata_block_size", settings.BlockSize.Bytes)
        + (settings.BloomFilterBits > 0 ? Option("filter_policy", $"bloomfilter:{Text(settings.BloomFilterBits)}:false") : "")
        + "index_type=kTwoLevelIndexSearch;partition_filters=true;cache_index_and_filter_blocks=true;"
        + "cache_index_and_filter_blocks_with_high_priority=true;pin_l0_filter_and_index_blocks_in_cache=true;"
        + "pin_top_level_index_and_filter=true};";

    /// <inheritdoc/>
    public void Dispose() => RocksLibrary.DestroyOptions(Handle);

    private static string Tree(StateStoreSettings settings)
    {
        // RocksDB needs a second buffer to write to while it flushes the first, so a single one is split.
        int buffers = Math.Max(2, settings.WriteBuffers);
        return Option("write_buffer_size", settings.WriteBuffer.Bytes * settings.WriteBuffers / buffers)
            + Option("max_write_buffer_number", buffers)
            + Option("arena_block_size", Math.Min(BufferBlockBytes, settings.WriteBuffer.Bytes / BlocksPerBufferMin))
            + Option("max_bytes_for_level_base", LevelMultiplier * settings.WriteBuffer.Bytes)
            + Option("target_file_size_base", settings.WriteBuffer.Bytes)
            + Option("target_file_size_multiplier", FileGrowth)
            + Option("soft_pending_compaction_bytes_limit", PendingBuffersMax * Math.Max(PendingUnitMin, settings.WriteBuffer.Bytes))
            + Option("max_background_compactions", settings.MergeThreads)
            + Option("max_subcompactions", settings.MergeThreads)
            + Option("max_background_flushes", settings.FlushThreads)
            + (settings.BloomFilterBits > 0 ? BufferFilter : "")
            + "level_compaction_dynamic_level_bytes=true;";
    }

    private static string Files(StateStoreSettings settings, bool isDirect) =>
        Option("use_direct_reads", isDirect ? "true" : "false")
        + Option("use_direct_io_for_flush_and_compaction", isDirect ? "true" : "false")
        + Option("max_open_files", settings.OpenFiles)
        + Option("compaction_readahead_size", FileBufferBytes)
        + Option("writable_file_max_buffer_size", FileBufferBytes)
        + Option("bytes_per_sync", BytesPerSync)
        + (settings.IsSynced ? "" : Option("wal_bytes_per_sync", BytesPerSync))
        + "strict_bytes_per_sync=true;create_if_missing=true;advise_random_on_open=true;keep_log_file_num=2;max_file_opening_threads=1;"
        + "stats_persist_period_sec=0";

    private static string Option(string name, long value) => Option(name, Text(value));

    private static string Option(string name, string value) => $"{name}={value};";

    private static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);
}
