using Aurigraph.Node.Archives;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Folders;

namespace Aurigraph.Storage;

/// <summary>Durable data is damaged. The store was not opened and not changed.</summary>
/// <param name="file">The file.</param>
/// <param name="offset">Offset in the file, bytes.</param>
/// <param name="what">What was found there.</param>
/// <param name="cause">The exception behind it; null if there is none.</param>
public sealed class CorruptStoreException(string file, long offset, string what, Exception? cause = null)
    : StorageException($"{file}:{offset}", what, ArchiveFolders.IsSegment(file) ? ForArchive : ForOtherParts, cause)
{
    private const string ForArchive =
        "Check the disk. Then move only this file out of the data folder, keep it, and start the node. " + ArchiveGap.Filling;

    private const string ForOtherParts =
        "The disk lost or changed acknowledged data; check it. " + DataFolder.DangerOfCopies + ". Instead, " + DataFolder.StartingAfresh;

    /// <summary>The file.</summary>
    public string File { get; } = file;

    /// <summary>Offset in the file, bytes.</summary>
    public long Offset { get; } = offset;
}
