using Aurigraph.Node.Agreement;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>Tells what a data folder has lost from what it never had. A starting node and a verification both ask here.</summary>
internal static class MissingParts
{
    /// <summary>Whether a folder that had a log has none now. A log is created before the state store.</summary>
    public static bool IsLogGone(StorePath folder, NodeIdentity? identity)
    {
        StorePath log = folder.Child(StorageProvider.LogFolder);
        bool hadLog = identity is { DiskGeneration.IsFounded: true } or { Parts.LogEnd.Segment: > 0 } || HasState(folder);
        return hadLog && !log.Names().Any(name => name.EndsWith(Segment.Extension, StringComparison.Ordinal));
    }

    /// <summary>Whether a folder has a state store of any engine.</summary>
    public static bool HasState(StorePath folder) =>
        DatabaseFiles.Exist(folder.Child(StorageProvider.StateFolder))
        || DatabaseFiles.Exist(folder.Child(StorageProvider.LevelStateFolder));

    /// <summary>Reads the protocol versions of a folder; null if its node has agreed on none.</summary>
    /// <exception cref="DataFolderException">The file is garbled or lost.</exception>
    public static StoredVersions? RequireProtocol(StorePath folder, FolderParts parts)
    {
        StoredVersions? versions = VersionsFile.Read(folder);
        return versions is null && parts.HasProtocol
            ? throw new DataFolderException(
                FolderError.Unrecognised, folder.Child(StorageProvider.ProtocolFile),
                "the file with the protocol versions of the node is missing, although the node had one",
                "Copy this file from the data folder of another node of the network")
            : versions;
    }

    /// <summary>Requires a state from which the log goes on.</summary>
    /// <param name="folder">The folder of the state store.</param>
    /// <param name="applied">The last entry in the stored state; null if there is no state store.</param>
    /// <param name="begin">The snapshot that the log begins after; null if it begins with its first entry.</param>
    /// <exception cref="CorruptStoreException">Entries between the two are lost.</exception>
    public static void RequireStateFor(string folder, LogIndex? applied, SnapshotMark? begin)
    {
        if (begin is null || applied >= begin.Index)
            return;
        string state = applied is { } last ? $"ends at entry {last}" : "is missing";
        throw new CorruptStoreException(folder, 0,
            $"the state store {state}, and the log begins only after entry {begin.Index}. If `storage.engine` was changed, set it back");
    }
}
