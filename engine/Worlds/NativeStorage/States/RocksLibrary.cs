using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;

namespace Aurigraph.Storage.States;

/// <summary>The C interface of RocksDB, as far as this program uses it. Only the native library of the RocksDB package is used: its .NET
/// binding generates code for every function at each start, and looks for the library in the current folder first.</summary>
internal static unsafe partial class RocksLibrary
{
    private const string Name = "rocksdb";

    /// <summary>RTLD_LAZY, RTLD_NOLOAD and RTLD_GLOBAL on Linux. They make a loaded library visible to all later ones.</summary>
    private const int ShareLoaded = 0x1 | 0x4 | 0x100;

    static RocksLibrary()
    {
        // RocksDB contains a copy of the C++ library, and the runtime has loaded the system's. Unless the system's is visible, RocksDB
        // mixes its own code with the other's tables of locales, and can no longer write numbers to a stream.
        if (OperatingSystem.IsLinux())
            _ = OpenShared("libstdc++.so.6", ShareLoaded); // It fails only if there is no second copy.
        AssemblyLoadContext.GetLoadContext(typeof(RocksLibrary).Assembly)?.ResolvingUnmanagedDll += LoadForMusl;
    }

    /// <summary>Copies a text that the library returned, such as an error, and frees it.</summary>
    public static string TakeText(nint text)
    {
        string copy = Marshal.PtrToStringUTF8(text) ?? "";
        Free(text);
        return copy;
    }

    /// <summary>Checks the error that a function returned.</summary>
    /// <exception cref="IOException">There is one.</exception>
    public static void Check(nint error)
    {
        if (error != 0)
            throw new IOException(TakeText(error));
    }

    /// <summary>The package has the library for musl under another name.</summary>
    private static nint LoadForMusl(Assembly assembly, string name) =>
        name == Name && NativeLibrary.TryLoad("rocksdb-musl", assembly, null, out nint library) ? library : 0;

    [LibraryImport("libc", EntryPoint = "dlopen", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint OpenShared(string file, int flags);

    [LibraryImport(Name, EntryPoint = "rocksdb_free")]
    internal static partial void Free(nint memory);

    [LibraryImport(Name, EntryPoint = "rocksdb_options_create")]
    internal static partial nint CreateOptions();

    [LibraryImport(Name, EntryPoint = "rocksdb_options_destroy")]
    internal static partial void DestroyOptions(nint options);

    [LibraryImport(Name, EntryPoint = "rocksdb_get_options_from_string", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial void ParseOptions(nint basis, string text, nint options, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_block_based_options_create")]
    internal static partial nint CreateTableOptions();

    [LibraryImport(Name, EntryPoint = "rocksdb_block_based_options_destroy")]
    internal static partial void DestroyTableOptions(nint table);

    [LibraryImport(Name, EntryPoint = "rocksdb_block_based_options_set_block_cache")]
    internal static partial void SetCache(nint table, nint cache);

    [LibraryImport(Name, EntryPoint = "rocksdb_options_set_block_based_table_factory")]
    internal static partial void SetTableOptions(nint options, nint table);

    [LibraryImport(Name, EntryPoint = "rocksdb_cache_create_lru")]
    internal static partial nint CreateCache(nuint bytes);

    [LibraryImport(Name, EntryPoint = "rocksdb_cache_destroy")]
    internal static partial void ReleaseCache(nint cache);

    [LibraryImport(Name, EntryPoint = "rocksdb_open", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial nint Open(nint options, string folder, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_open_for_read_only", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial nint OpenReadOnly(nint options, string folder, byte refusesLogFiles, out nint error);

    [LibraryImport(Name, EntryPoint = "rocksdb_close")]
    internal static partial void Close(nint database);

    [LibraryImport(Name, EntryPoint = "rocksdb_property_int", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial int Property(nint database, string name, out ulong value);
}
