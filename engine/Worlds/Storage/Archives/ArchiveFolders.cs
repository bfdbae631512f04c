using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Archives;

/// <summary>The two logs of an archive. Entries that fill a gap have their own, so that each log stays in long runs of rising indexes,
/// and so that the first remains what earlier releases read.</summary>
internal static class ArchiveFolders
{
    /// <summary>The log of what the node took from the committed stream.</summary>
    public const int Streamed = 0;

    /// <summary>The log of what it got from other archives.</summary>
    public const int Filled = 1;

    private const string FilledFolder = "filled";

    /// <summary>The folders of both logs, in the order of their numbers.</summary>
    public static StorePath[] Of(StorePath archive) => [archive, archive.Child(FilledFolder)];

    /// <summary>Whether a path names a segment of an archive.</summary>
    public static bool IsSegment(string path) => Path.GetExtension(path) == Segment.Extension
        && Path.GetFileName(Path.GetDirectoryName(path)) is StorageProvider.ArchiveFolder or FilledFolder;
}
