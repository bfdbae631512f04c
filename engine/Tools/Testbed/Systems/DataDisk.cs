using Aurigraph.Measurement;

namespace Aurigraph.Testbed.Systems;

/// <summary>What holds the files of live nodes.</summary>
/// <param name="FileSystem">Its name, as the system gives it.</param>
/// <param name="HasDirectReads">Whether reads can bypass the page cache. If not, RocksDB falls back to buffered ones.</param>
internal sealed record DataDisk(string FileSystem, bool HasDirectReads)
{
    /// <summary>File system and read mode.</summary>
    public string Description => $"{FileSystem}, with {(HasDirectReads ? "direct" : "buffered")} reads";

    /// <summary>Why figures of reads and syncs are not those of a disk; null if they are.</summary>
    public Warning? Warning => Distortion is not { } distortion ? null : new Warning("live.disk-not-measured",
        $"The files of nodes are on {FileSystem}, which {distortion}. For figures of a disk, use a folder on ext4 or XFS.");

    private string? Distortion => FileSystem switch
    {
        "tmpfs" or "ramfs" => "is memory: reads and syncs reach no disk, and files count against memory limits",
        "zfs" => "may serve direct reads from its own cache, and turns the writeback of stores into full syncs",
        _ => HasDirectReads ? null : "refuses direct reads and writes, so the page cache hides misses of the stores' caches, "
            + "and logs take more CPU time than projected",
    };

    /// <summary>Examines a folder with an empty file.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public static DataDisk Of(string folder)
    {
        using FileStream file = File.Create(Path.Combine(folder, $".aurigraph-{Path.GetRandomFileName()}"), 1, FileOptions.DeleteOnClose);
        string path = Path.GetFullPath(folder);
        // On Windows, such a path has no drive to ask.
        string fileSystem = path.StartsWith(@"\\", StringComparison.Ordinal) ? "a network share" : new DriveInfo(path).DriveFormat;
        return new DataDisk(fileSystem, SystemCalls.Current.ReadsDirectly(file.Name));
    }
}
