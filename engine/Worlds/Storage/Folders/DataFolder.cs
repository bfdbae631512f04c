using System.Text;
using Aurigraph.Node.Membership;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>The data folder of one node. Records which node it belongs to, and admits one process at a time.</summary>
public sealed class DataFolder : IDisposable
{
    /// <summary>Longest of the small text files in a data folder, in bytes.</summary>
    internal const long NoteBytesMax = 1_000_000;

    /// <summary>The remedy for damage, and its risk, as the end of an error message. An archive of another history must not stay. The
    /// condition comes first: validators that all start afresh found an empty ledger.</summary>
    public const string StartingAfresh =
        "check that the network commits without this node. If it does not, keep all data folders as they are, and see \"Restore\" in the " +
        "manual. If it does, move the files of the data folder aside, except a slim node's `archive`, which validators cannot give back. " +
        "Then start the node: it gets its state from the validators. A validator forgets its votes and acknowledgements and rejoins as " +
        "a new member; that is safe only while a quorum of the other validators keep their data";

    /// <summary>The warning against restoring an old copy, for error messages.</summary>
    public const string DangerOfCopies =
        "Do not restore the data folder from an older copy: the copy lacks the latest votes, and acknowledged data may be lost";

    /// <summary>Name of the file that says which node the folder belongs to.</summary>
    internal const string IdentityFile = "identity";

    /// <summary>Name of the file that a process locks while it uses the folder.</summary>
    internal const string LockFile = "lock";

    /// <summary>The folder that a new file system has in its root.</summary>
    internal const string LostAndFound = "lost+found";

    /// <summary>A clock that is further behind the last use of the folder is worth a note.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(5);

    private readonly DateTimeOffset _seenBefore;
    private readonly IDisposable _lock;
    private readonly TimeProvider _time;
    private readonly Lock _gate = new();
    private bool _closed;

    private DataFolder(StorePath path, NodeIdentity identity, IDisposable held, TimeProvider time) =>
        (Path, Identity, _seenBefore, _lock, _time) = (path, identity, identity.LastSeen, held, time);

    /// <summary>Path of the folder.</summary>
    public StorePath Path { get; }

    /// <summary>The node that the folder belongs to.</summary>
    public NodeIdentity Identity { get; private set; }

    /// <summary>Opens a node's data folder. Creates it if it is missing or empty.</summary>
    /// <param name="path">Path of the folder.</param>
    /// <param name="cluster">Name of the cluster; a single line.</param>
    /// <param name="node">The node.</param>
    /// <param name="scenarioDigest">Digest of the scenario. Stored in a new folder, and never compared.</param>
    /// <param name="time">The machine's clock.</param>
    /// <param name="ordersNonces">Whether the ledger orders nonces. Stored in a new folder, and compared afterwards.</param>
    /// <exception cref="DataFolderException">The folder belongs to another node, or cannot be used now. Nothing in it was
    /// changed.</exception>
    public static DataFolder Open(
        StorePath path, string cluster, NodeId node, string? scenarioDigest, TimeProvider time, bool ordersNonces = false)
    {
        if (cluster.AsSpan().IndexOfAny('\r', '\n') >= 0 || cluster.Trim().Length == 0)
            throw new ArgumentException("The name of a cluster must be a single line and not empty.", nameof(cluster));
        DateTimeOffset now = time.GetUtcNow();
        NodeIdentity? found = Find(path);
        if (found is not null)
            RequireOwner(found, cluster, node, ordersNonces, path);
        bool isNew = !path.IsFolder;
        path.Machine.Files.CreateFolder(path);
        IDisposable held = Take(path);
        try
        {
            // Another process may have written an identity between the first check and the lock.
            found = Find(path);
            if (found is not null)
                RequireOwner(found, cluster, node, ordersNonces, path);
            found ??= new NodeIdentity(cluster, node, scenarioDigest, now, NewDiskGeneration(path, null, now))
            {
                OrdersNonces = ordersNonces,
            };
            var folder = new DataFolder(path, found, held, time);
            folder.Touch();
            return folder;
        }
        catch
        {
            held.Dispose();
            if (isNew && path.Names().Count() == 1)
            {
                path.Child(LockFile).Delete();
                path.Machine.Files.DeleteFolder(path);
            }
            throw;
        }
    }

    /// <summary>Opens and locks the folder of a stopped node for reading.</summary>
    /// <exception cref="DataFolderException">The folder has no node data, a process uses it, or a newer version of the program wrote
    /// it.</exception>
    public static DataFolder OpenStopped(StorePath path, TimeProvider time)
    {
        NodeIdentity identity = Find(path) ?? throw new DataFolderException(
            FolderError.Missing, path, "there is no node data here", "Use the data folder of a node that has run");
        return new DataFolder(path, identity, Take(path), time);
    }

    /// <summary>Reads the identity in a folder, without locking it; null if it has none.</summary>
    /// <exception cref="DataFolderException">The identity is damaged, or has a newer format.</exception>
    public static NodeIdentity? IdentityIn(StorePath path) =>
        path.Child(IdentityFile) is { IsFile: true } file ? NodeIdentity.Parse(file.ReadText(NoteBytesMax), file) : null;

    /// <summary>Records that the folder is in use now.</summary>
    /// <param name="parts">What is durable in the folder now; null if that has not changed.</param>
    public void Touch(FolderParts? parts = null)
    {
        lock (_gate)
        {
            if (_closed)
                return;
            Identity = Identity with { LastSeen = _time.GetUtcNow(), Parts = parts ?? Identity.Parts };
            Write();
        }
    }

    /// <summary>Adds a note if the clock was well behind the last use of the folder when it was opened.</summary>
    internal void NoteClock(ICollection<RecoveryNote> notes)
    {
        if (_seenBefore - Identity.LastSeen <= ClockTolerance)
            return;
        Path.Machine.Reached(RarePaths.ClockBehind);
        notes.Add(new RecoveryNote(Path.Child(IdentityFile), 0,
            $"the folder was last used at {_seenBefore.UtcDateTime:O}, but the clock reads {Identity.LastSeen.UtcDateTime:O}. "
            + "The data does not depend on the clock, so the node goes on. Check the clock"));
    }

    /// <summary>Stores the disk generation and the founders of the cluster.</summary>
    public void SaveDiskGeneration(DiskGeneration diskGeneration)
    {
        lock (_gate)
        {
            Identity = Identity with { DiskGeneration = diskGeneration };
            Write();
        }
    }

    /// <summary>Starts a new disk generation, durably, because the log is gone although the folder still exists.</summary>
    public void BeginDiskGeneration()
    {
        lock (_gate)
        {
            Identity = Identity with { DiskGeneration = NewDiskGeneration(Path, Identity.DiskGeneration.Founders, _time.GetUtcNow()) };
            Write();
        }
    }

    /// <summary>Releases the lock.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_closed)
                return;
            _closed = true;
            _lock.Dispose();
        }
    }

    private static DiskGeneration NewDiskGeneration(StorePath path, IReadOnlyList<Founder>? founders, DateTimeOffset now) =>
        new((path.Machine.DrawNumber() & long.MaxValue) | 1, founders, Math.Max(0, now.ToUnixTimeMilliseconds()));

    private void Write()
    {
        try
        {
            Durable.Replace(Path.Child(IdentityFile), Encoding.UTF8.GetBytes(Identity.ToText()));
        }
        catch (Exception failure) when (StoreFailedException.IsCause(failure))
        {
            throw new StoreFailedException(Path, $"cannot write the identity of the node: {failure.Message}", failure);
        }
    }

    private static NodeIdentity? Find(StorePath path)
    {
        if (IdentityIn(path) is { } identity)
            return identity;
        if (path.IsFile)
            throw new DataFolderException(FolderError.Unrecognised, path, "this is a file, not a folder", "Use a folder");
        string? stranger = path.Names()
            .Where(n => n is not (LockFile or IdentityFile + ".new" or StorageProvider.ArchiveFolder or LostAndFound))
            .Order(StringComparer.Ordinal).FirstOrDefault();
        return stranger is null
            ? null
            : throw new DataFolderException(
                FolderError.Unrecognised, path,
                $"the folder contains files, such as '{stranger}', but does not say which node they belong to",
                "Use this node's own folder; only a node that has never run needs an empty one. If this is its own and has lost the file "
                + "`identity`, " + StartingAfresh);
    }

    /// <summary>Locks a folder without writing to it. Null if it has no lock file, and so no process that uses it.</summary>
    /// <exception cref="DataFolderException">A process uses the folder.</exception>
    internal static IDisposable? LockForReading(StorePath path) =>
        path.Child(LockFile).IsFile ? Take(path, creates: false) : null;

    /// <summary>Checks that an identity is that of a node.</summary>
    /// <exception cref="DataFolderException">It has another cluster, node or rule for nonces.</exception>
    internal static void RequireOwner(NodeIdentity found, string cluster, NodeId node, bool ordersNonces, string path)
    {
        if (found.Cluster != cluster)
            throw new DataFolderException(
                FolderError.OtherCluster, path, $"the folder belongs to cluster '{found.Cluster}', but this node is in '{cluster}'",
                "Use this node's own folder, or the right `live.cluster`");
        if (found.Node != node)
            throw new DataFolderException(
                FolderError.OtherNode, path, $"the folder belongs to {found.Node}, but this node is {node}", "Use this node's own folder");
        if (found.OrdersNonces != ordersNonces)
            throw new DataFolderException(FolderError.OtherNonces, path,
                $"the folder began with `storage.nonces: {(found.OrdersNonces ? "ordered" : "any")}`, but the scenario has another rule",
                "Use the rule that the network began with: a ledger cannot change it");
    }

    private static IDisposable Take(StorePath path, bool creates = true)
    {
        StorePath file = path.Child(LockFile);
        try
        {
            return path.Machine.Files.Lock(file, creates);
        }
        catch (IOException taken) when (taken is not (DirectoryNotFoundException or FileNotFoundException)
            && Hindrances.Of(taken) == Hindrance.None)
        {
            throw new DataFolderException(
                FolderError.InUse, file, "another process uses the folder", "Stop that process, or use another folder", taken);
        }
    }
}
