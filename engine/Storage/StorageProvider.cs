using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.States;

namespace Aurigraph.Storage;

/// <summary>Opens the stores of a node.</summary>
public static class StorageProvider
{
    internal const string LogFolder = "log";
    internal const string StateFolder = "state";
    internal const string LevelStateFolder = "state-leveldb";
    internal const string ArchiveFolder = "archive";

    /// <summary>Opens the stores in a node's data folder, and creates the folder if it is missing. Blocks while it reads and checks the
    /// log.</summary>
    /// <param name="path">Path of the data folder.</param>
    /// <param name="settings">The node, and how it stores.</param>
    /// <param name="failed">Called on a thread of the store when a store has stopped after an error, such as a full disk. What it
    /// acknowledged is on disk; it answers no further requests. The caller should stop the node.</param>
    /// <param name="time">The machine's clock.</param>
    /// <exception cref="DataFolderException">The folder belongs to another node, or cannot be used now. Nothing in it was
    /// changed.</exception>
    /// <exception cref="StorageException">Durable data is damaged, or a newer version of the program wrote it.</exception>
    public static NodeStorage Open(string path, NodeStorageSettings settings, Action<Exception> failed, TimeProvider time)
    {
        var folder = DataFolder.Open(path, settings.Cluster, settings.Node, settings.ScenarioDigest, time, settings.OrdersNonces);
        var opened = new Stack<IDisposable>([folder]);
        try
        {
            var counters = new StorageCounters();
            List<RecoveryNote> notes = [];
            bool isSynced = settings.Sync == SyncMode.Batch;
            var segments = new SegmentLogSettings { SegmentBytes = settings.SegmentSize.Bytes, IsSynced = isSynced, Disk = settings.Disk };
            if (IsLogGone(folder))
            {
                folder.BeginDiskGeneration();
                notes.Add(new RecoveryNote(
                    Path.Combine(path, LogFolder), 0,
                    "the log is missing from the data folder. The node has lost what it acknowledged, and starts a new disk generation"));
            }
            var log = new DurableLogStore(folder, Path.Combine(path, LogFolder), segments, counters, notes, failed);
            opened.Push(log);
            IStateStore state = OpenState(path, settings, counters, failed);
            if (state is IDisposable closing)
                opened.Push(closing);
            var archive = new DurableArchive(Path.Combine(path, ArchiveFolder), segments, counters, notes, failed);
            return new NodeStorage(folder, log, state, archive, counters, notes, time, failed);
        }
        catch
        {
            while (opened.TryPop(out IDisposable? part))
                part.Dispose();
            throw;
        }
    }

    /// <summary>Whether a folder that had a log has none now, for example because someone began to delete the folder. What the node
    /// acknowledged is then lost.</summary>
    private static bool IsLogGone(DataFolder folder)
    {
        string log = Path.Combine(folder.Path, LogFolder);
        return folder.Identity.DiskGeneration.IsFounded && (!Directory.Exists(log) || !Directory.EnumerateFiles(log).Any());
    }

    private static IStateStore OpenState(string path, NodeStorageSettings settings, StorageCounters counters, Action<Exception> failed)
    {
        string folder = Path.Combine(path, settings.Engine == StateEngine.LevelDb ? LevelStateFolder : StateFolder);
        StateStoreSettings kept = settings.State with { IsSynced = settings.Sync == SyncMode.Batch, Disk = settings.Disk };
        return settings.Engine switch
        {
            StateEngine.Memory => new MemoryStateStore(),
            StateEngine.RocksDb => new DatabaseStateStore(folder, RocksDatabase.Open(folder, kept), kept, counters, failed),
            StateEngine.LevelDb => new DatabaseStateStore(folder, LevelDatabase.Open(folder, kept), kept, counters, failed),
            _ => throw new ArgumentOutOfRangeException(nameof(settings), settings.Engine, "Unknown state store."),
        };
    }
}
