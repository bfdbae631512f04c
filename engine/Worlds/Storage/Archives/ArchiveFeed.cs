using Akka.Actor;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>The archive, the state store and a probe of a slim node that receives bodies, in one. It keeps the archive whole, and lets
/// readers see where it is not.
/// <para>The node applies entries before it archives them, and resumes the stream after its checkpoint. So a checkpoint waits here until
/// the archive has made its entries durable. Each entry is stored with its <see cref="HashLink"/>, which shows what a snapshot
/// skipped.</para>
/// <para>The node's actor calls the ports. The other members are thread-safe.</para></summary>
public sealed class ArchiveFeed : IArchive, IStateStore, INodeProbe
{
    private readonly DurableArchive _archive;
    private readonly IStateStore _state;
    private readonly List<HashLink?> _links = [];
    private readonly Lock _lock = new();

    // The end of the archive at the start. A node that applies this entry again must arrive at the same hash.
    private readonly ArchiveSpan? _lastAtStart;

    // The last state that the node reached without archiving the entries before it: its checkpoint, or a snapshot.
    private volatile LedgerState _skippedTo;
    private long _filled;
    private (long Index, ulong Hash) _head;
    private LogIndex _stored;
    private Action? _earlyCheckpoint;

    internal ArchiveFeed(DurableArchive archive, IStateStore state, LedgerState recovered)
    {
        (_archive, _state, _stored, _head) = (archive, state, recovered.Applied, (recovered.Applied.Value, recovered.Hash));
        (_skippedTo, _lastAtStart) = (recovered, archive.Extent.LastUpTo(long.MaxValue));
    }

    /// <summary>The last index that the node has applied, and the ledger's hash there.</summary>
    public (long Index, ulong Hash) Head
    {
        get
        {
            lock (_lock)
                return _head;
        }
    }

    /// <inheritdoc/>
    public bool IsDurable => _state.IsDurable;

    /// <summary>How many entries have filled gaps since the start, durably.</summary>
    public long FilledEntries => Interlocked.Read(ref _filled);

    /// <summary>The last index that the retention has deleted; 0 if there is none.</summary>
    public long Expired => _archive.Extent.Expired;

    /// <inheritdoc cref="ArchiveLog.HasUnknownAges"/>
    public bool HasUnknownAges => _archive.HasUnknownAges;

    /// <summary>Returns a reader that begins at the first archived entry with this index or a later one.</summary>
    public ArchiveReader ReadFrom(long index) => new(_archive, index);

    /// <summary>Finds the gaps, lowest first. It reads nothing from the disk.</summary>
    public IReadOnlyList<ArchiveGap> FindGaps() => _archive.Extent.Gaps(_skippedTo);

    /// <summary>Looks for the entries of another archive's gap; null if this archive does not lead up to its end.</summary>
    /// <param name="first">The first index of the gap.</param>
    /// <param name="last">Its last index.</param>
    /// <param name="hashAfter">The hash that the other node's ledger has after that index.</param>
    /// <exception cref="CorruptStoreException">A record is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public ArchiveExcerpt? ExcerptFor(long first, long last, ulong hashAfter) =>
        ArchiveExcerpt.Of(_archive, FindGaps(), first, last, hashAfter);

    /// <summary>Stores checked entries of another archive, with rising indexes.</summary>
    /// <param name="entries">The entries.</param>
    /// <param name="durable">Called on the writer's thread when they are durable; never if the write fails, which stops the node.</param>
    public void Fill(IReadOnlyList<(LogEntry Entry, HashLink? Link)> entries, Action durable)
    {
        _archive.Folder.Machine.Reached(RarePaths.GapFilled);
        _archive.Fill([.. entries.Select(e => e.Entry)], [.. entries.Select(e => e.Link)]);
        _archive.WhenDurable(() =>
        {
            Interlocked.Add(ref _filled, entries.Count);
            durable();
        });
    }

    /// <summary>Counts a time for which the node has run towards the age of its full segments. Nothing else makes them older.</summary>
    /// <param name="passed">Returns that time. It is called on the writer's thread, so that a wait for the disk does not count for the
    /// segments that fill up right after it.</param>
    /// <returns>Completes when that is durable; never if it fails, which stops the node.</returns>
    public Task AgeAsync(Func<TimeSpan> passed) => OnWriterAsync(() => _archive.Age(passed()));

    /// <summary>Deletes the oldest segments. What they held, and any gap before their end, no longer counts as missing.
    /// What another archive has been taking since the last call stays, because its export may need that.</summary>
    /// <param name="retention">A segment stays until it has this age; see <see cref="AgeAsync"/>.</param>
    /// <param name="neededFrom">The entry with this index stays, and all after it.</param>
    /// <param name="deleting">Learns what goes before any file does, on the writer's thread.</param>
    /// <returns>Completes when that is done; never if it fails, which stops the node.</returns>
    public Task ExpireAsync(TimeSpan retention, long neededFrom, Action<ArchiveDeletion> deleting) =>
        OnWriterAsync(() => _archive.Expire(retention, Math.Min(neededFrom, _archive.TakeLowestGiven()), deleting));

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Applied applied)
        {
            if (applied.Index.Value == _lastAtStart?.Last && _lastAtStart.After is { } archived && archived != applied.StateHash)
                throw new StorageException(_archive.Folder, $"the archive is of another history: its entry {applied.Index} is not the "
                    + "network's", "Move the whole data folder aside, with its archive, and start the node with an empty one");
            _links.Add(new HashLink(MoveHead(applied.Index, applied.StateHash), applied.StateHash));
        }
        else if (nodeEvent is SnapshotRestored { State: var state })
        {
            MoveHead(state.Applied, state.Hash);
            _skippedTo = state;
        }
    }

    /// <inheritdoc/>
    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion)
    {
        if (_links.Count != entries.Count)
            throw new InvariantException($"{entries.Count} entries are to be archived, but {_links.Count} were applied.");
        _archive.Store(entries, [.. _links], bytes, replyTo, completion);
        _links.Clear();
        _stored = entries[^1].Index;
        if (_earlyCheckpoint is { } checkpoint)
            _archive.WhenDurable(checkpoint);
        _earlyCheckpoint = null;
    }

    /// <inheritdoc/>
    public LedgerState? Recover() => _state.Recover();

    /// <inheritdoc/>
    public void ReadAccounts(AccountBook accounts) => _state.ReadAccounts(accounts);

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, AccountChanges? changes, long bytes, IActorRef replyTo, object completion)
    {
        if (state.Applied <= _stored)
            _archive.WhenDurable(Write);
        else
            _earlyCheckpoint = Write;

        void Write() => _state.Checkpoint(state, changes, bytes, replyTo, completion);
    }

    /// <inheritdoc/>
    public void Restore(LedgerState state, AccountBook? accounts, long bytes, IActorRef replyTo, object completion)
    {
        _stored = state.Applied;
        // It must not overtake a checkpoint that waits.
        _archive.WhenDurable(() => _state.Restore(state, accounts, bytes, replyTo, completion));
    }

    /// <summary>Runs an action once all entries so far are durable.</summary>
    private Task OnWriterAsync(Action action)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _archive.WhenDurable(() =>
        {
            action();
            done.SetResult();
        });
        return done.Task;
    }

    /// <summary>Moves the head, and returns the hash that it had.</summary>
    private ulong MoveHead(LogIndex index, ulong hash)
    {
        lock (_lock)
        {
            ulong before = _head.Hash;
            _head = (index.Value, hash);
            return before;
        }
    }
}
