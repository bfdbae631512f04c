using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Audits;

/// <summary>Reads all data of a stopped node, and names what is damaged. Changes nothing in the folder. Damage in one part does not keep
/// the others from being read.</summary>
public sealed class FolderVerification
{
    private readonly string _path;
    private readonly List<(string, string)> _intact = [];
    private readonly List<RecoveryNote> _notes = [];
    private readonly List<(string, StorageException)> _damage = [];
    private NodeIdentity? _identity;
    private SnapshotMark? _begin;

    private FolderVerification(string path) => _path = path;

    /// <summary>Verifies a data folder, and locks it meanwhile.</summary>
    /// <param name="path">The folder.</param>
    /// <param name="settings">Cluster, node, engine and rule for nonces that the node runs with.</param>
    /// <param name="accounts">The accounts of the network.</param>
    /// <exception cref="StorageException">The folder cannot be verified: it has no node data, a process uses it, it belongs to another node
    /// or scenario, a newer version of the program wrote it, or the library of its database is missing.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static FolderVerdict Run(string path, NodeStorageSettings settings, AccountSettings accounts)
    {
        string[] parts = [DataFolder.IdentityFile, StorageProvider.LogFolder, StorageProvider.ArchiveFolder];
        if (!parts.Any(part => Path.Exists(Path.Combine(path, part))))
            throw new DataFolderException(FolderError.Missing, path,
                Path.Exists(path) ? "there is no node data here" : "the folder does not exist",
                "Use the data folder of a node that has run");
        using FileStream? held = DataFolder.LockForReading(path);
        var run = new FolderVerification(path);
        run.Check("identity", () => run.ReadIdentity(settings));
        run.Check("log", run.ReadLog);
        if (Directory.Exists(Path.Combine(path, StorageProvider.ArchiveFolder)))
            run.Check("archive", run.ReadArchive);
        run.CheckStates(settings.Engine, accounts);
        return new FolderVerdict(run._intact, run._notes, run._damage);
    }

    private void Check(string part, Func<string> read)
    {
        try
        {
            _intact.Add((part, read()));
        }
        catch (StorageException damage) when (damage is CorruptStoreException or DataFolderException { Error: FolderError.Unrecognised })
        {
            _damage.Add((part, damage));
        }
    }

    private string ReadIdentity(NodeStorageSettings settings)
    {
        string file = Path.Combine(_path, DataFolder.IdentityFile);
        if (!File.Exists(file))
            throw new CorruptStoreException(file, 0, "the identity of the node is missing");
        _identity = NodeIdentity.Parse(InputFile.ReadText(file, DataFolder.NoteBytesMax), file);
        DataFolder.RequireOwner(_identity, settings.Cluster, settings.Node, settings.OrdersNonces, _path);
        return $"{_identity.Node} of cluster '{_identity.Cluster}'";
    }

    private string ReadLog()
    {
        string folder = Path.Combine(_path, StorageProvider.LogFolder);
        var contents = new LogContents();
        if (ReadSegments(folder, contents).Segments.Count == 0 && _identity is { DiskGeneration.IsFounded: true })
            throw new CorruptStoreException(folder, 0, "the log is missing, although the node had one");
        contents.Complete(folder);
        _begin = contents.Begin;
        BatchReference[] batches = [.. contents.Entries.Select(e => e.Reference).OfType<BatchReference>().Concat(contents.Unnamed)];
        StoredBody[] bodies = [.. batches.Select(b => b.Id).Distinct().Select(contents.Find).OfType<StoredBody>()];
        CheckDigests(folder, bodies.Select(b => (b.Reference, b.Address)));
        if (batches.Count(b => contents.Find(b.Id) is null) is > 0 and int lacking)
            _notes.Add(new RecoveryNote(folder, 0, $"entries whose body is not in the log: {lacking}"));
        string entries = contents.Entries is [var first, ..] ? $"entries {first.Index} to {contents.Entries[^1].Index}" : "no entries";
        return $"{entries}, bodies: {bodies.Length}";
    }

    private string ReadArchive()
    {
        string folder = Path.Combine(_path, StorageProvider.ArchiveFolder);
        var archive = new ArchiveIndex();
        if (ReadSegments(folder, archive).Segments is [(> 1 and var first, _), ..])
            _notes.Add(new RecoveryNote(folder, 0, $"the archive begins with segment {first}; the earlier ones were removed"));
        (BatchReference, ContentAddress)[] bodies =
            [.. archive.Entries.Where(e => e.Body is not null).Select(e => (((BatchPayload)e.Entry.Payload!).Reference, e.Body!.Value))];
        CheckDigests(folder, bodies);
        return $"entries: {archive.Entries.Count}, bodies: {bodies.Length}";
    }

    private SegmentFolder ReadSegments(string folder, IRecordVisitor visitor)
    {
        var found = SegmentFolder.Read(folder, visitor, _notes);
        _notes.AddRange(found.Unfinished.Select(file => new RecoveryNote(file, 0, "ignored a segment whose creation was interrupted")));
        return found;
    }

    /// <summary>A checksum shows that a body is as it was written. Only the digest shows that it is the one that was ordered.</summary>
    private static void CheckDigests(string folder, IEnumerable<(BatchReference Reference, ContentAddress Address)> bodies)
    {
        foreach (IGrouping<long, (BatchReference Reference, ContentAddress Address)> segment in bodies.GroupBy(b => b.Address.Segment))
        {
            string path = Path.Combine(folder, Segment.NameOf(segment.Key));
            using SafeFileHandle file = File.OpenHandle(path);
            foreach ((BatchReference reference, ContentAddress address) in segment.Where(b => b.Address.Length > 0))
            {
                if (BatchDigest.Of(address.Read(file, path)) != reference.Digest)
                    throw new CorruptStoreException(path, address.Offset, $"the body of batch {reference.Id} does not match its digest");
            }
        }
    }

    private void CheckStates(StateEngine engine, AccountSettings accounts)
    {
        (string Name, StateEngine Engine)[] all =
            [(StorageProvider.StateFolder, StateEngine.RocksDb), (StorageProvider.LevelStateFolder, StateEngine.LevelDb)];
        (string Name, StateEngine Engine)[] present = [.. all.Where(s => StateVerification.HasDatabase(Path.Combine(_path, s.Name)))];
        foreach ((string name, StateEngine of) in present)
        {
            // A node whose engine was changed has both stores.
            Check(present.Length > 1 ? name : StorageProvider.StateFolder,
                () => StateVerification.Run(Path.Combine(_path, name), of, accounts, _notes));
        }
        if (present.Length > 0)
            return;
        // A log that begins at its first entry can rebuild the state.
        Check(StorageProvider.StateFolder, () => _begin is null || engine == StateEngine.Memory
            ? "none is stored"
            : throw new CorruptStoreException(Path.Combine(_path, all.First(s => s.Engine == engine).Name), 0,
                $"the state store is missing, and the log begins only after entry {_begin.Index}"));
    }
}
