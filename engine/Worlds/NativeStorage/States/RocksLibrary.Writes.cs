using System.Runtime.InteropServices;

namespace Aurigraph.Storage.States;

/// <summary>The functions that write.</summary>
internal static unsafe partial class RocksLibrary
{
    [LibraryImport(Name, EntryPoint = "rocksdb_writeoptions_create")]
    internal static partial nint CreateWriteOptions();

    [LibraryImport(Name, EntryPoint = "rocksdb_writeoptions_destroy")]
    internal static partial void DestroyWriteOptions(nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_writeoptions_set_sync")]
    internal static partial void SetSync(nint options, byte value);

    [LibraryImport(Name, EntryPoint = "rocksdb_writebatch_create")]
    internal static partial nint CreateBatch();

    [LibraryImport(Name, EntryPoint = "rocksdb_writebatch_destroy")]
    internal static partial void DestroyBatch(nint batch);

    [LibraryImport(Name, EntryPoint = "rocksdb_writebatch_clear")]
    internal static partial void ClearBatch(nint batch);

    [LibraryImport(Name, EntryPoint = "rocksdb_writebatch_put")]
    internal static partial void Put(nint batch, ReadOnlySpan<byte> key, nuint keyLength, ReadOnlySpan<byte> value, nuint valueLength);

    [LibraryImport(Name, EntryPoint = "rocksdb_writebatch_delete")]
    internal static partial void Delete(nint batch, ReadOnlySpan<byte> key, nuint keyLength);

    [LibraryImport(Name, EntryPoint = "rocksdb_writebatch_delete_range")]
    internal static partial void DeleteRange(
        nint batch, ReadOnlySpan<byte> from, nuint fromLength, ReadOnlySpan<byte> until, nuint untilLength);

    [LibraryImport(Name, EntryPoint = "rocksdb_writebatch_data")]
    internal static partial byte* BytesOf(nint batch, out nuint length);

    [LibraryImport(Name, EntryPoint = "rocksdb_write")]
    internal static partial void Write(nint database, nint options, nint batch, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_flushoptions_create")]
    internal static partial nint CreateFlushOptions();

    [LibraryImport(Name, EntryPoint = "rocksdb_flushoptions_destroy")]
    internal static partial void DestroyFlushOptions(nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_flush")]
    internal static partial void Flush(nint database, nint options, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_compact_range")]
    internal static partial void Compact(nint database, nint from, nuint fromLength, nint until, nuint untilLength);

    [LibraryImport(Name, EntryPoint = "rocksdb_suggest_compact_range")]
    internal static partial void SuggestCompaction(
        nint database, ReadOnlySpan<byte> from, nuint fromLength, ReadOnlySpan<byte> until, nuint untilLength, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_envoptions_create")]
    internal static partial nint CreateFileOptions();

    [LibraryImport(Name, EntryPoint = "rocksdb_envoptions_destroy")]
    internal static partial void DestroyFileOptions(nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_envoptions_set_bytes_per_sync")]
    internal static partial void SetBytesPerSync(nint options, ulong bytes);

    [LibraryImport(Name, EntryPoint = "rocksdb_envoptions_set_strict_bytes_per_sync")]
    internal static partial void SetStrictSync(nint options, byte value);

    [LibraryImport(Name, EntryPoint = "rocksdb_sstfilewriter_create")]
    internal static partial nint CreateTableWriter(nint fileOptions, nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_sstfilewriter_destroy")]
    internal static partial void DestroyTableWriter(nint writer);

    [LibraryImport(Name, EntryPoint = "rocksdb_sstfilewriter_open", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial void BeginTable(nint writer, string path, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_sstfilewriter_put")]
    internal static partial void PutInTable(
        nint writer, ReadOnlySpan<byte> key, nuint keyLength, ReadOnlySpan<byte> value, nuint valueLength, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_sstfilewriter_finish")]
    internal static partial void FinishTable(nint writer, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_ingestexternalfileoptions_create")]
    internal static partial nint CreateIngestOptions();

    [LibraryImport(Name, EntryPoint = "rocksdb_ingestexternalfileoptions_destroy")]
    internal static partial void DestroyIngestOptions(nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_ingestexternalfileoptions_set_link_files")]
    internal static partial void SetLinkFiles(nint options, byte value);

    [LibraryImport(Name, EntryPoint = "rocksdb_ingest_external_file", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial void Ingest(nint database, string[] paths, nuint count, nint options, out nint error);
}
