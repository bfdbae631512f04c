using Akka.Actor;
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
/// <para>The node's actor calls the ports. <see cref="Head"/> and <see cref="ReadFrom"/> are thread-safe.</para></summary>
public sealed class ArchiveFeed : IArchive, IStateStore, INodeProbe
{
    private readonly DurableArchive _archive;
    private readonly IStateStore _state;
    private readonly List<HashLink> _links = [];
    private readonly Lock _lock = new();
    private (long Index, ulong Hash) _head;
    private LogIndex _stored;
    private Action? _earlyCheckpoint;

    internal ArchiveFeed(DurableArchive archive, IStateStore state, LedgerState recovered) =>
        (_archive, _state, _stored, _head) = (archive, state, recovered.Applied, (recovered.Applied.Value, recovered.Hash));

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

    /// <summary>Returns a reader that begins at or before the first archived entry with this index or a later one.</summary>
    public ArchiveReader ReadFrom(long index) => new(_archive, index);

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Applied applied)
            _links.Add(new HashLink(MoveHead(applied.Index, applied.StateHash), applied.StateHash));
        else if (nodeEvent is SnapshotRestored { State: var state })
            MoveHead(state.Applied, state.Hash);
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
