namespace Aurigraph.Storage.Segments;

/// <summary>Sees the writes and syncs of a <see cref="SegmentLog"/> in their order, and so knows what a power loss would leave.</summary>
internal interface IDiskWatcher
{
    /// <summary>The bytes of a file from one offset up to another were handed to the system.</summary>
    void Wrote(string path, long from, long until);

    /// <summary>A file or a folder is about to be synced. An exception counts as a failure of that sync.</summary>
    void Syncing(string path);
}
