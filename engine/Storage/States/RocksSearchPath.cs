namespace Aurigraph.Storage.States;

/// <summary>RocksDB's .NET package looks for its native library in the current folder before it looks beside the program, and has no
/// setting for that. A downloaded folder of scenarios could thus run code of its own.</summary>
internal static class RocksSearchPath
{
    private static readonly string[] Places = ["", "amd64", "arm64", "native", "native/amd64", "native/arm64"];
    private static readonly string[] Names = ["librocksdb*.so", "librocksdb*.dylib", "rocksdb*.dll"];

    /// <summary>Call this before the first use of the package.</summary>
    /// <param name="current">The current folder.</param>
    /// <exception cref="StorageException">The package could load a library from there, and it is not the program's folder.</exception>
    public static void RequireNoLibraryIn(string current)
    {
        if (Path.GetRelativePath(AppContext.BaseDirectory, current) == ".")
            return;
        string runtimes = Path.Combine(current, "runtimes");
        string? found = Places.Select(place => Path.Combine(current, place))
            .Concat(Directory.Exists(runtimes) ? Directory.GetDirectories(runtimes).Select(r => Path.Combine(r, "native")) : [])
            .Where(Directory.Exists)
            .SelectMany(folder => Names.SelectMany(name => Directory.EnumerateFiles(folder, name, new EnumerationOptions())))
            .FirstOrDefault();
        if (found is not null)
            throw new StorageException(found, "this library could be loaded in place of the program's RocksDB", "Start in another folder");
    }
}
