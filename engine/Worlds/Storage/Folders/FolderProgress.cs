using Aurigraph.Experiment;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.States;

namespace Aurigraph.Storage.Folders;

/// <summary>How far a stopped node has got in the log.</summary>
/// <param name="Applied">The last entry that its checkpoint or its trail shows as applied; 0 for none.</param>
/// <param name="Known">That entry, or the last batch in its log if that comes later. Other nodes may have applied such a batch.</param>
internal sealed record FolderProgress(long Applied, long Known)
{
    /// <summary>Reads a locked data folder, and changes nothing.</summary>
    /// <exception cref="StorageException">The log or the state is damaged.</exception>
    public static FolderProgress Read(StorePath path)
    {
        long checkpoint = Math.Max(CheckpointOf(path, StateEngine.RocksDb), CheckpointOf(path, StateEngine.LevelDb));
        long applied = Math.Max(checkpoint, TrailFile.Read(path).Head.Index.Value);
        return new FolderProgress(applied, Math.Max(applied, LastBatchIn(path.Child(StorageProvider.LogFolder))));
    }

    private static long LastBatchIn(StorePath folder)
    {
        var log = new LogContents();
        SegmentFolder.Read(folder, log, []);
        log.Complete(folder);
        IEnumerable<long> batches = log.Entries.Where(entry => entry.Reference is not null).Select(entry => entry.Index.Value);
        return batches.LastOrDefault(log.Begin?.Index.Value ?? 0);
    }

    private static long CheckpointOf(StorePath path, StateEngine engine)
    {
        StorePath folder = StorageProvider.StateFolderOf(path, engine);
        if (!folder.Child(DatabaseFiles.Current).IsFile)
            return 0;
        return folder.Machine.InspectDatabase(folder, engine, database => DatabaseStateStore.Recover(database, folder))?.Applied.Value ?? 0;
    }
}
