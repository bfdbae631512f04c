using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage.Audits;

/// <summary>Reads the data of a stopped node: what it committed, and its state. Changes nothing, and locks the folder until it is
/// disposed.</summary>
public sealed class StoppedNode : IDisposable
{
    private readonly DataFolder _folder;
    private readonly LogContents _contents;
    private readonly ArchiveIndex _archive;

    private StoppedNode(
        DataFolder folder, LogContents contents, ArchiveIndex archive, LedgerState? state, IReadOnlyList<RecoveryNote> notes) =>
        (_folder, _contents, _archive, State, RecoveryNotes) = (folder, contents, archive, state, notes);

    /// <summary>The node that the data belongs to.</summary>
    public NodeIdentity Identity => _folder.Identity;

    /// <summary>The last checkpoint; null if there is none. Its marks say how much of each origin was applied, including entries before
    /// <see cref="Begin"/>.</summary>
    public LedgerState? State { get; }

    /// <summary>The snapshot that the log begins after; null if it begins at index 1.</summary>
    public SnapshotMark? Begin => _contents.Begin;

    /// <summary>All entries in the log, committed or not, without bodies.</summary>
    public IEnumerable<LogEntry> Entries => _contents.Entries.Select(e => e.Entry);

    /// <summary>The highest index that the node knew to be committed, from its hard state or its checkpoint. Its peers may know of
    /// more.</summary>
    public LogIndex Committed => LogIndex.Max(_contents.State?.Commit ?? LogIndex.Zero, State?.Applied ?? LogIndex.Zero);

    /// <summary>What a crash left behind, and the node will repair when it starts.</summary>
    public IReadOnlyList<RecoveryNote> RecoveryNotes { get; }

    /// <summary>Opens the data folder of a stopped node, and reads and checks the log.</summary>
    /// <param name="path">The folder.</param>
    /// <param name="time">The machine's clock.</param>
    /// <exception cref="DataFolderException">The folder has no node data, a process uses it, or a newer version of the program wrote
    /// it.</exception>
    /// <exception cref="StorageException">Durable data is damaged.</exception>
    public static StoppedNode Open(string path, TimeProvider time)
    {
        var folder = DataFolder.OpenStopped(LocalMachine.At(path), time);
        try
        {
            List<RecoveryNote> notes = [];
            StorePath log = folder.Path.Child(StorageProvider.LogFolder);
            var contents = new LogContents();
            SegmentFolder.Read(log, contents, notes);
            contents.Complete(log);
            var archive = ArchiveIndex.Read(folder.Path.Child(StorageProvider.ArchiveFolder), notes);
            return new StoppedNode(folder, contents, archive, StateIn(path), notes);
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>The committed entries in the log, in order. Reads each body when the enumeration reaches it.</summary>
    /// <param name="upTo">The last index to return, if the caller knows of more than <see cref="Committed"/>; null for that index.</param>
    /// <exception cref="CorruptStoreException">A body is damaged.</exception>
    public IEnumerable<CommittedEntry> CommittedLog(LogIndex? upTo = null)
    {
        LogIndex last = upTo ?? Committed;
        StorePath log = _folder.Path.Child(StorageProvider.LogFolder);
        using var files = new OpenFiles();
        foreach (StoredEntry kept in _contents.Entries)
        {
            if (kept.Entry.Index > last)
                yield break;
            BatchReference? reference = (kept.Entry.Payload as BatchPayload)?.Reference;
            yield return new CommittedEntry(
                kept.Entry,
                reference is not null && _contents.Find(reference.Id) is { } body ? files.Read(log, reference, body.Address) : null);
        }
    }

    /// <summary>The archive of a slim node, in order, with each index once.</summary>
    /// <exception cref="CorruptStoreException">A body is damaged.</exception>
    public IEnumerable<CommittedEntry> Archived()
    {
        using var files = new OpenFiles();
        foreach ((LogEntry entry, string folder, ContentAddress? address) in _archive.Entries)
        {
            yield return new CommittedEntry(
                entry, address is { } kept ? files.Read(folder, ((BatchPayload)entry.Payload!).Reference, kept) : null);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _folder.Dispose();

    /// <summary>Reads the whole state and checks all balances. Null if the node held balances in memory or kept none.</summary>
    /// <exception cref="StorageException">The state is damaged.</exception>
    public BalanceAudit? AuditBalances() =>
        StateStores(_folder.Path).Select(s => Using(s, BalanceAudit.Of)).OfType<BalanceAudit>().MaxBy(a => a.Applied);

    private static LedgerState? StateIn(string path) =>
        StateStores(path).Select(s => Using(s, DatabaseStateStore.Recover)).OfType<LedgerState>().MaxBy(s => s.Applied);

    /// <summary>The databases in which the node stored its state.</summary>
    private static IEnumerable<(string Folder, Func<string, IKeyValueReader> Open)> StateStores(string path)
    {
        (string, Func<string, IKeyValueReader>)[] stores =
        [
            (Path.Combine(path, StorageProvider.StateFolder), RocksDatabase.OpenReadOnly),
            (Path.Combine(path, StorageProvider.LevelStateFolder), folder => LevelDatabase.Open(folder, new StateStoreSettings())),
        ];
        return stores.Where(s => File.Exists(Path.Combine(s.Item1, DatabaseFiles.Current)));
    }

    private static T? Using<T>((string Folder, Func<string, IKeyValueReader> Open) store, Func<IKeyValueReader, string, T?> read)
    {
        using IKeyValueReader database = store.Open(store.Folder);
        return read(database, store.Folder);
    }

    /// <summary>Opens each segment once and reads bodies from it.</summary>
    private sealed class OpenFiles : IDisposable
    {
        private readonly Dictionary<(string, long), (IFile File, string Path)> _open = [];

        public BatchBody Read(string folder, BatchReference reference, in ContentAddress address)
        {
            if (!_open.TryGetValue((folder, address.Segment), out (IFile File, string Path) segment))
            {
                string path = Path.Combine(folder, Segment.NameOf(address.Segment));
                segment = (LocalMachine.At(path).Open(FileUse.Read), path);
                _open.Add((folder, address.Segment), segment);
            }
            byte[] content = address.Read(segment.File, segment.Path);
            return new BatchBody(reference, new Payload(content.Length, content));
        }

        public void Dispose()
        {
            foreach ((IFile file, _) in _open.Values)
                file.Dispose();
        }
    }
}
