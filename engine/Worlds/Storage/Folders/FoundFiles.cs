using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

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

    private static readonly string[] SmallFiles = [StorageProvider.ProtocolFile, StorageProvider.SettingsFile, TrailFile.Name];

    /// <summary>Syncs the files and folders of a locked data folder, and the names that lead to it. The identity and the names in the
    /// folder itself are left out, because opening the folder has replaced the identity, and synced those names with it.</summary>
    /// <exception cref="IOException">A sync failed.</exception>
    public static void Sync(StorePath path)
    {
        foreach (StorePath folder in FoldersOf(path).Where(folder => folder.IsFolder))
            SyncAll(folder);
        foreach (string file in SmallFiles)
            Durable.SyncIfPresent(path.Child(file));
        for (StorePath? next = path.Parent; next is { } parent; next = parent.Parent)
            SyncParent(parent);
    }

    /// <summary>Each of these may be a disk of its own.</summary>
    private static StorePath[] FoldersOf(StorePath path) =>
    [
        path.Child(StorageProvider.LogFolder), path.Child(StorageProvider.StateFolder),
        path.Child(StorageProvider.LevelStateFolder), .. ArchiveFolders.Of(path.Child(StorageProvider.ArchiveFolder)),
    ];

    private static void SyncAll(StorePath folder)
    {
        int singleSyncsMax = folder.Machine.Constants.Of(NodeConstant.SingleSyncs, SingleSyncsMax);
        if (folder.Names().Skip(singleSyncsMax).Any() && folder.Machine.Files.TrySyncAll(folder))
            return;
        foreach (StorePath file in folder.Children(name => folder.Child(name).IsFile))
            Durable.SyncIfPresent(file);
        // Each store syncs its folder again before it acknowledges anything. This sync is only for a native database, which replaces
        // files while it opens.
        folder.SyncFolder();
    }

    private static void SyncParent(StorePath folder)
    {
        try
        {
            folder.SyncFolder();
        }
        catch (IOException refused)
            when (refused.HResult == NotSupported || Hindrances.Of(refused) is Hindrance.Denied or Hindrance.ReadOnly)
        {
            // The node can have changed nothing in a folder that is closed to its user, or lies on a read-only system disk.
        }
    }
}
