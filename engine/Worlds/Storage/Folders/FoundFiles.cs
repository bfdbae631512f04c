using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Folders;

/// <summary>Makes durable what a starting node finds in its data folder. The last run may have been killed before a sync or have run
/// without syncs, and the copy of a backup may still be in the page cache.</summary>
internal static class FoundFiles
{
    /// <summary>For a folder with more files, one sync of its whole file system is used, whose time does not grow with their number. That
    /// also waits for the writes of other programs, so smaller folders are synced file by file.</summary>
    private const int SingleSyncsMax = 32;

    // EINVAL: the file system has nothing to sync.
    private const int NotSupported = 22;

    private static readonly string[] SmallFiles = [StorageProvider.ProtocolFile, StorageProvider.SettingsFile, LedgerTrail.FileName];

    /// <summary>Syncs the files and folders of a locked data folder, and the names that lead to it. The identity is left out, because
    /// opening the folder has written it.</summary>
    /// <exception cref="IOException">A sync failed.</exception>
    public static void Sync(string path)
    {
        foreach (string folder in FoldersOf(path).Where(Directory.Exists))
            SyncAll(folder);
        foreach (string file in SmallFiles)
            Durable.SyncIfPresent(Path.Combine(path, file));
        Durable.SyncFolder(path);
        for (DirectoryInfo? parent = new DirectoryInfo(path).Parent; parent is not null; parent = parent.Parent)
            SyncParent(parent.FullName);
    }

    /// <summary>Each of these may be a disk of its own.</summary>
    private static string[] FoldersOf(string path) =>
    [
        Path.Combine(path, StorageProvider.LogFolder), Path.Combine(path, StorageProvider.StateFolder),
        Path.Combine(path, StorageProvider.LevelStateFolder), .. ArchiveFolders.Of(Path.Combine(path, StorageProvider.ArchiveFolder)),
    ];

    private static void SyncAll(string folder)
    {
        if (OperatingSystem.IsLinux() && Directory.EnumerateFiles(folder).Skip(SingleSyncsMax).Any())
        {
            Durable.SyncFileSystem(folder);
            return;
        }
        foreach (string file in Directory.EnumerateFiles(folder))
            Durable.SyncIfPresent(file);
        Durable.SyncFolder(folder);
    }

    private static void SyncParent(string folder)
    {
        try
        {
            Durable.SyncFolder(folder);
        }
        catch (IOException refused)
            when (refused.HResult == NotSupported || Hindrances.Of(refused) is Hindrance.Denied or Hindrance.ReadOnly)
        {
            // The node can have changed nothing in a folder that is closed to its user, or lies on a read-only system disk.
        }
    }
}
