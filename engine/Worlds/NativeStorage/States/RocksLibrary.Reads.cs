using System.Runtime.InteropServices;

namespace Aurigraph.Storage.States;

/// <summary>The functions that read.</summary>
internal static unsafe partial class RocksLibrary
{
    [LibraryImport(Name, EntryPoint = "rocksdb_readoptions_create")]
    internal static partial nint CreateReadOptions();

    [LibraryImport(Name, EntryPoint = "rocksdb_readoptions_destroy")]
    internal static partial void DestroyReadOptions(nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_readoptions_set_snapshot")]
    internal static partial void SetSnapshot(nint options, nint snapshot);

    [LibraryImport(Name, EntryPoint = "rocksdb_readoptions_set_fill_cache")]
    internal static partial void SetFillCache(nint options, byte value);

    [LibraryImport(Name, EntryPoint = "rocksdb_readoptions_set_readahead_size")]
    internal static partial void SetReadAhead(nint options, nuint bytes);

    [LibraryImport(Name, EntryPoint = "rocksdb_readoptions_set_read_tier")]
    internal static partial void SetReadTier(nint options, int tier);

    [LibraryImport(Name, EntryPoint = "rocksdb_create_snapshot")]
    internal static partial nint CreateSnapshot(nint database);

    [LibraryImport(Name, EntryPoint = "rocksdb_release_snapshot")]
    internal static partial void ReleaseSnapshot(nint database, nint snapshot);

    [LibraryImport(Name, EntryPoint = "rocksdb_get_default_column_family_handle")]
    internal static partial nint DefaultFamily(nint database);

    [LibraryImport(Name, EntryPoint = "rocksdb_column_family_handle_destroy")]
    internal static partial void ReleaseFamily(nint family);

    [LibraryImport(Name, EntryPoint = "rocksdb_get_pinned")]
    internal static partial nint Get(nint database, nint options, ReadOnlySpan<byte> key, nuint keyLength, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_batched_multi_get_cf")]
    internal static partial void GetMany(
        nint database, nint readOptions, nint family, nuint count, byte** keys, nuint* lengths, nint* values, nint* errors, byte isSorted);

    [LibraryImport(Name, EntryPoint = "rocksdb_pinnableslice_value")]
    internal static partial byte* ValueOf(nint pinned, out nuint length);

    [LibraryImport(Name, EntryPoint = "rocksdb_pinnableslice_destroy")]
    internal static partial void Unpin(nint pinned);

    [LibraryImport(Name, EntryPoint = "rocksdb_create_iterator")]
    internal static partial nint CreateIterator(nint database, nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_iter_destroy")]
    internal static partial void DestroyIterator(nint iterator);

    [LibraryImport(Name, EntryPoint = "rocksdb_iter_seek")]
    internal static partial void Seek(nint iterator, ReadOnlySpan<byte> key, nuint keyLength);

    [LibraryImport(Name, EntryPoint = "rocksdb_iter_valid")]
    internal static partial byte IsValid(nint iterator);

    [LibraryImport(Name, EntryPoint = "rocksdb_iter_next")]
    internal static partial void Next(nint iterator);

    [LibraryImport(Name, EntryPoint = "rocksdb_iter_key")]
    internal static partial byte* Key(nint iterator, out nuint length);

    [LibraryImport(Name, EntryPoint = "rocksdb_iter_value")]
    internal static partial byte* Value(nint iterator, out nuint length);

    [LibraryImport(Name, EntryPoint = "rocksdb_iter_get_error")]
    internal static partial void IteratorError(nint iterator, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_set_perf_level")]
    internal static partial void SetCounting(int level);

    [LibraryImport(Name, EntryPoint = "rocksdb_perfcontext_create")]
    internal static partial nint CreateCounts();

    [LibraryImport(Name, EntryPoint = "rocksdb_perfcontext_reset")]
    internal static partial void ResetCounts(nint counts);

    [LibraryImport(Name, EntryPoint = "rocksdb_perfcontext_metric")]
    internal static partial ulong Count(nint counts, int metric);

    [LibraryImport(Name, EntryPoint = "rocksdb_perfcontext_report")]
    internal static partial nint ReportCounts(nint counts, byte withoutZeros);
}
