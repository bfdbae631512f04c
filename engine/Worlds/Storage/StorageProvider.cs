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
    internal const string ProtocolFile = "protocol";
    internal const string SettingsFile = "settings";

    /// <summary>Opens the stores in a node's data folder, and creates the folder if it is missing. Blocks while it reads and checks the
    /// log.</summary>
    /// <param name="path">Path of the data folder.</param>
    /// <param name="settings">The node, and how it stores.</param>
    /// <param name="failed">Called on a thread of the store when a store has stopped after an error, such as a full disk. What it
    /// acknowledged is on disk; it answers no further requests. The caller should stop the node.</param>
    /// <param name="time">The machine's clock.</param>
    /// <exception cref="DataFolderException">The folder belongs to another node, or cannot be used now. Nothing in it was
    /// changed.</exception>
    /// <exception cref="StoreFailedException">The disk is full or fails, too many files are open, or an access is denied.</exception>
    /// <exception cref="StorageException">Durable data is damaged, or a newer version of the program wrote it.</exception>
    public static NodeStorage Open(StorePath path, NodeStorageSettings settings, Action<Exception> failed, TimeProvider time)
    {
        try
        {
            path.Machine.Files.RequireAccess(path, writes: true);
            StoredSettings.Require(path, settings);
            return OpenStores(path, settings, failed, time);
        }
        catch (Exception failure) when (StoreFailedException.IsCause(failure))
        {
            throw new StoreFailedException(path, $"cannot open the data folder: {failure.Message}", failure);
        }
    }

    /// <summary>The folder of the state store of an engine.</summary>
    internal static StorePath StateFolderOf(StorePath path, StateEngine engine) =>
        path.Child(engine == StateEngine.LevelDb ? LevelStateFolder : StateFolder);

    private static NodeStorage OpenStores(StorePath path, NodeStorageSettings settings, Action<Exception> failed, TimeProvider time)
    {
        var folder = DataFolder.Open(path, settings.Cluster, settings.Node, settings.ScenarioDigest, time, settings.OrdersNonces);
        var opened = new Stack<IDisposable>([folder]);
        try
        {
            var counters = new StorageCounters(settings.Disk?.Emulated);
            List<RecoveryNote> notes = [];
            bool isSynced = settings.Sync == SyncMode.Batch;
            var segments = new SegmentLogSettings { SegmentBytes = settings.SegmentSize.Bytes, IsSynced = isSynced, Disk = settings.Disk };
            if (isSynced)
                FoundFiles.Sync(path);
            folder.NoteClock(notes);
            MissingParts.RequireProtocol(path, folder.Identity.Parts);
            ReplaceLostLog(folder, notes);
            var log = new DurableLogStore(
                folder, path.Child(LogFolder), segments with { KnownEnd = folder.Identity.Parts.LogEnd }, counters, notes, failed)
            {
                Pool = settings.Bodies,
            };
            opened.Push(log);
            CheckStateFiles(folder, settings.Engine, log.Begin, notes);
            IStateStore state = OpenState(path, settings, counters, failed);
            if (state is IDisposable closing)
                opened.Push(closing);
            var archive = new DurableArchive(path.Child(ArchiveFolder), segments, counters, notes, failed, time);
            opened.Push(archive);
            return new NodeStorage(folder, settings, log, state, archive, counters, notes, time, failed);
        }
        catch
        {
            while (opened.TryPop(out IDisposable? part))
                part.Dispose();
            throw;
        }
    }

    /// <summary>A node that has lost its whole log may go on, but not as the member or the origin that it was.</summary>
    private static void ReplaceLostLog(DataFolder folder, List<RecoveryNote> notes)
    {
        if (!MissingParts.IsLogGone(folder.Path, folder.Identity))
            return;
        folder.BeginDiskGeneration();
        folder.Touch(folder.Identity.Parts with { LogEnd = default });
        notes.Add(new RecoveryNote(
            folder.Path.Child(LogFolder), 0,
            "the log is missing from the data folder. The node has lost what it acknowledged, and starts a new disk generation"));
    }

    /// <summary>A state that is wholly lost can be built again, unless the log no longer begins with its first entry.</summary>
    private static void CheckStateFiles(DataFolder folder, StateEngine engine, SnapshotMark? begin, List<RecoveryNote> notes)
    {
        if (engine == StateEngine.Memory)
            return;
        StorePath state = StateFolderOf(folder.Path, engine);
        if (DatabaseFiles.Exist(state))
        {
            DatabaseFiles.Journals(state, folder.Identity.Parts.HasState);
            return;
        }
        MissingParts.RequireStateFor(state, null, begin);
        if (folder.Identity.Parts.HasState)
            notes.Add(new RecoveryNote(state, 0, "the state store is missing. The node builds it again from its log, or from validators"));
    }

    private static IStateStore OpenState(StorePath path, NodeStorageSettings settings, StorageCounters counters, Action<Exception> failed)
    {
        if (settings.Engine == StateEngine.Memory)
            return new MemoryStateStore();
        StorePath folder = StateFolderOf(path, settings.Engine);
        StateStoreSettings kept = settings.State with { IsSynced = settings.Sync == SyncMode.Batch, Disk = settings.Disk };
        return new DatabaseStateStore(folder, OpenDatabase(folder, settings.Engine, kept), kept, counters, failed);
    }

    private static IKeyValueDatabase OpenDatabase(StorePath folder, StateEngine engine, StateStoreSettings settings)
    {
        Durable.CreateFolder(folder);
        IKeyValueDatabase database = folder.Machine.OpenDatabase(folder, engine, settings);
        try
        {
            // LevelDB does not sync the name of the file that leads to the new ones.
            folder.SyncFolder();
            return database;
        }
        catch
        {
            database.Dispose();
            throw;
        }
    }
}
