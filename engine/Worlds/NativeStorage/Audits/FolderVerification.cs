using Aurigraph.Experiment;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage.Audits;

/// <summary>Reads all data of a stopped node, and names what is damaged. Changes nothing in the folder. Damage in one part does not keep
/// the others from being read.</summary>
public sealed class FolderVerification
{
    private readonly StorePath _path;
    private readonly List<(string, string)> _intact = [];
    private readonly List<RecoveryNote> _notes = [];
    private readonly List<(string, StorageException)> _damage = [];
    private NodeIdentity? _identity;
    private SnapshotMark? _begin;
    private LedgerState _state = LedgerState.Empty;
    private bool _hasRun;

    private FolderVerification(StorePath path) => _path = path;

    private FolderParts Parts => _identity?.Parts ?? default;

    /// <summary>Verifies a data folder, and locks it meanwhile.</summary>
    /// <param name="path">The folder.</param>
    /// <param name="settings">Cluster, node, engine and rule for nonces that the node runs with.</param>
    /// <param name="accounts">The accounts of the network.</param>
    /// <exception cref="StorageException">The folder cannot be verified: it has no node data, a process uses it, it belongs to another node
    /// or scenario, a newer version of the program wrote it, the library of its database is missing, or a file cannot be read.</exception>
    public static FolderVerdict Run(string path, NodeStorageSettings settings, AccountSettings accounts)
    {
        try
        {
            FolderAccess.Require(path, writes: false);
            return Read(LocalMachine.At(path), settings, accounts);
        }
        catch (Exception failure) when (StoreFailedException.IsCause(failure))
        {
            throw new StoreFailedException(path, $"cannot read the data folder: {failure.Message}", failure);
        }
    }

    private static FolderVerdict Read(StorePath path, NodeStorageSettings settings, AccountSettings accounts)
    {
        string[] parts = [DataFolder.IdentityFile, StorageProvider.LogFolder, StorageProvider.ArchiveFolder];
        if (!parts.Any(part => Path.Exists(path.Child(part))) && !MissingParts.HasState(path))
            throw new DataFolderException(FolderError.Missing, path,
                Path.Exists(path) ? "there is no node data here" : "the folder does not exist",
                "Use the data folder of a node that has run");
        using IDisposable? held = DataFolder.LockForReading(path);
        var run = new FolderVerification(path);
        run.Check("identity", () => run.ReadIdentity(settings));
        run.Check("settings", () => run.ReadSettings(settings));
        run.Check("protocol", run.ReadProtocol);
        run.Check("log", run.ReadLog);
        run.CheckStates(settings.Engine, accounts);
        if (settings.KeepsArchive || Directory.Exists(path.Child(StorageProvider.ArchiveFolder)))
            run.CheckArchive(settings.KeepsArchive);
        return new FolderVerdict(run._intact, run._notes, run._damage);
    }

    private void Check(string part, Func<string?> read)
    {
        try
        {
            if (read() is { } content)
                _intact.Add((part, content));
        }
        catch (StorageException damage) when (damage is CorruptStoreException or DataFolderException { Error: FolderError.Unrecognised })
        {
            _damage.Add((part, damage));
        }
        catch (FileTooLongException garbled)
        {
            _damage.Add((part, new CorruptStoreException(garbled.Path, 0, garbled.Message, garbled)));
        }
    }

    private string ReadIdentity(NodeStorageSettings settings)
    {
        StorePath file = _path.Child(DataFolder.IdentityFile);
        if (!File.Exists(file))
            throw new CorruptStoreException(file, 0, "the identity of the node is missing");
        _identity = NodeIdentity.Parse(InputFile.ReadText(file, DataFolder.NoteBytesMax), file);
        DataFolder.RequireOwner(_identity, settings.Cluster, settings.Node, settings.OrdersNonces, _path);
        return $"{_identity.Node} of cluster '{_identity.Cluster}'";
    }

    private string? ReadSettings(NodeStorageSettings settings)
    {
        if (_identity is null)
            return null;
        StoredSettings.RequireOfLocked(_path, settings);
        StorePath file = _path.Child(StorageProvider.SettingsFile);
        if (Parts.HasSettings && !File.Exists(file))
            _damage.Add(("settings", new StorageException(file, "the file with the settings is missing, although the node had one",
                "Start the node with the scenario that it ran with. It checks its data against that, and records the settings again")));
        return null;
    }

    private string? ReadProtocol() =>
        MissingParts.RequireProtocol(_path, Parts) is { } stored ? $"version {stored.State} in use, {stored.Promised} promised" : null;

    private string ReadLog()
    {
        StorePath folder = _path.Child(StorageProvider.LogFolder);
        var contents = new LogContents();
        if (MissingParts.IsLogGone(_path, _identity))
            throw new CorruptStoreException(folder, 0, "the log is missing, although the node had one");
        var found = SegmentFolder.Read(folder, contents, _notes);
        found.RequireEnd(folder, Parts.LogEnd);
        found.NoteUnfinished(_notes);
        contents.Complete(folder);
        (_begin, _hasRun) = (contents.Begin, contents.HasRun || contents.Incarnation > 0);
        BatchReference[] batches = [.. contents.Entries.Select(e => e.Reference).OfType<BatchReference>().Concat(contents.Unnamed)];
        StoredBody[] bodies = [.. batches.Select(b => b.Id).Distinct().Select(contents.Find).OfType<StoredBody>()];
        CheckDigests(folder, bodies.Select(b => (b.Reference, b.Address)));
        if (batches.Count(b => contents.Find(b.Id) is null) is > 0 and int lacking)
            _notes.Add(new RecoveryNote(folder, 0, $"entries whose body is not in the log: {lacking}"));
        string entries = contents.Entries is [var first, ..] ? $"entries {first.Index} to {contents.Entries[^1].Index}" : "no entries";
        return $"{entries}, bodies: {bodies.Length}";
    }

    /// <summary>Comes after the state, which says how far the archive must reach.</summary>
    private void CheckArchive(bool mustBeWhole) => Check("archive", () =>
    {
        StorePath folder = _path.Child(StorageProvider.ArchiveFolder);
        var archive = ArchiveIndex.Read(folder, _notes);
        foreach (string log in ArchiveFolders.Of(folder))
        {
            CheckDigests(log, archive.Entries.Where(e => e.Folder == log && e.Body is not null)
                .Select(e => (((BatchPayload)e.Entry.Payload!).Reference, e.Body!.Value)));
        }
        if (mustBeWhole && GapsOf(archive.Extent) is [_, ..] gaps)
        {
            _damage.Add(("archive", new StorageException(
                folder, ArchiveGap.Describe(gaps), $"Keep the data folder. {ArchiveGap.Filling}")));
        }
        return $"entries: {archive.Entries.Count}, bodies: {archive.Entries.Count(e => e.Body is not null)}";
    });

    /// <summary>An archive may have been ahead of the checkpoint. Only the identity shows that it has lost such entries.</summary>
    private List<ArchiveGap> GapsOf(ArchiveExtent archive)
    {
        List<ArchiveGap> gaps = [.. archive.Gaps(_state)];
        long last = archive.LastIndex;
        if (Parts.ArchiveEnd > Math.Max(last, _state.Applied.Value))
            gaps = [.. gaps.Where(g => g.Last < last), new ArchiveGap(last + 1, Parts.ArchiveEnd, null, null)];
        return gaps;
    }

    /// <summary>A checksum shows that a body is as it was written. Only the digest shows that it is the one that was ordered.</summary>
    private static void CheckDigests(string folder, IEnumerable<(BatchReference Reference, ContentAddress Address)> bodies)
    {
        foreach (IGrouping<long, (BatchReference Reference, ContentAddress Address)> segment in bodies.GroupBy(b => b.Address.Segment))
        {
            string path = Path.Combine(folder, Segment.NameOf(segment.Key));
            using IFile file = LocalMachine.At(path).Open(FileUse.Read);
            foreach ((BatchReference reference, ContentAddress address) in segment.Where(b => b.Address.Length > 0))
            {
                if (!reference.Digest.Matches(address.Read(file, path)))
                    throw new CorruptStoreException(path, address.Offset, $"the body of batch {reference.Id} does not match its digest");
            }
        }
    }

    private void CheckStates(StateEngine engine, AccountSettings accounts)
    {
        StateEngine[] all = [StateEngine.RocksDb, StateEngine.LevelDb];
        StateEngine[] present = [.. all.Where(e => DatabaseFiles.Exist(StorageProvider.StateFolderOf(_path, e)))];
        foreach (StateEngine of in present)
        {
            // A node whose engine was changed has both stores.
            StorePath folder = StorageProvider.StateFolderOf(_path, of);
            Check(present.Length > 1 ? folder.Name : StorageProvider.StateFolder, () =>
            {
                (LedgerState state, string content) = StateVerification.Run(folder, of, accounts, Parts.HasState || _hasRun, _notes);
                if (of != engine)
                    return content;
                MissingParts.RequireStateFor(folder, state.Applied, _begin);
                _state = state;
                return content;
            });
        }
        if (present.Length == 0)
            Check(StorageProvider.StateFolder, () => RequireNoState(engine));
    }

    /// <summary>A folder of an earlier release does not say that it had a state store. But a node opens that before it writes to its log
    /// or its archive.</summary>
    private string RequireNoState(StateEngine engine)
    {
        bool hadState = Parts.HasState || _hasRun || Directory.Exists(_path.Child(StorageProvider.ArchiveFolder));
        return hadState && engine != StateEngine.Memory
            ? throw new CorruptStoreException(
                StorageProvider.StateFolderOf(_path, engine), 0, "the state store is missing, although the node had one")
            : "none is stored";
    }
}
