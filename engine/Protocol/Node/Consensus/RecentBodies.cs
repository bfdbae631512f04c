using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Keeps the bodies of applied entries in memory while a node that lags has yet to get them. Writes to the log bypass the page
/// cache, so each of them would otherwise cost a read of the disk. Pure.</summary>
/// <remarks>It takes only memory that the bodies of open batches leave free, and gives that back as soon as they need it.
/// <para>The body that is needed last goes first, as in Belady's rule for caches. If the oldest went first, a node that lags by more than
/// this memory would never find a body here. A disk that is busy with the log may then never let it catch up.</para></remarks>
/// <param name="memory">The memory of the container.</param>
/// <param name="limit">The most bytes that recent bodies and open batches may take together.</param>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class RecentBodies(IMemoryPort memory, ByteCount limit, double slowdown) : IBodyMemory
{
    /// <summary>Bounds the bookkeeping if bodies are tiny.</summary>
    private const int CountMax = 16_384;

    /// <summary>Asking where all nodes are takes time, so it is done only after so many new bytes, and from a timer.</summary>
    private const long ReviewBytes = 256_000;

    /// <summary>A node that has made no progress for this long is probably down.</summary>
    private readonly Duration _patience = Duration.FromSeconds(2) * slowdown;

    [KeptAtRest]
    private readonly LinkedList<(LogIndex Index, BatchId Id)> _order = new();

    [KeptAtRest]
    private readonly Dictionary<BatchId, BatchBody> _bodies = [];

    // For each node, the first entry that it lacks, and when that last changed or was not applied here yet.
    private readonly NodeMap<(LogIndex Next, VirtualTime At)> _progress = new();

    // During a review: the first entry that each node lacks.
    private readonly List<LogIndex> _needs = [];

    // The body that goes first, by the last review. The ones before it follow; after those, the oldest goes.
    private LinkedListNode<(LogIndex Index, BatchId Id)>? _neededLast;

    private long _bytes;
    private long _openBytes;
    private long _bytesSinceReview;
    private LogIndex _last;

    /// <summary>Whether the caller should call <see cref="Review"/> now.</summary>
    public bool IsReviewDue => _bytesSinceReview >= ReviewBytes;

    /// <summary>Reserves memory for the body of an open batch, at the cost of recent bodies if necessary.</summary>
    public bool TryTake(long bytes)
    {
        if (!MakeRoom(bytes, limitBinds: false))
            return false;
        _openBytes += bytes;
        return true;
    }

    /// <summary>Releases memory that <see cref="TryTake"/> has reserved.</summary>
    public void Release(long bytes)
    {
        _openBytes -= bytes;
        memory.Release(MemoryAccount.Bodies, bytes);
    }

    /// <summary>Keeps the body of the entry that was just applied, if there is room.</summary>
    public void Add(LogIndex index, BatchBody body)
    {
        _last = index;
        if (_order.Count == CountMax)
            DropOne();
        BatchReference batch = body.Reference;
        if (_bodies.ContainsKey(batch.Id) || !MakeRoom(batch.Bytes, limitBinds: true))
            return;
        _order.AddLast((index, batch.Id));
        _bodies.Add(batch.Id, body.Shared());
        _bytes += batch.Bytes;
        _bytesSinceReview += batch.Bytes;
    }

    /// <summary>Returns a body, which is valid until the next change; null if it is not kept.</summary>
    public BatchBody? Find(BatchId id) => _bodies.GetValueOrDefault(id);

    /// <summary>Drops the bodies that every node has, except for nodes that have stopped.</summary>
    /// <param name="positions">The nodes that get bodies from this validator, each with the first entry that it lacks.</param>
    /// <param name="now">The current time.</param>
    public void Review(IEnumerable<(NodeId Node, LogIndex Next)> positions, VirtualTime now)
    {
        _bytesSinceReview = 0;
        _needs.Add(_last.Next);
        foreach ((NodeId node, LogIndex next) in positions)
        {
            ref (LogIndex Next, VirtualTime At) known = ref _progress.At(node);
            if (next != known.Next || next > _last)
                known = (next, now);
            if (next <= _last && now - known.At < _patience)
                _needs.Add(next);
        }
        _needs.Sort();
        while (_order.First is { } oldest && oldest.Value.Index < _needs[0])
            Drop(oldest);
        _neededLast = FindNeededLast();
        _needs.Clear();
    }

    /// <summary>Finds the body that is furthest ahead of the nearest node that lacks it; null if none is kept.</summary>
    private LinkedListNode<(LogIndex Index, BatchId Id)>? FindNeededLast()
    {
        LinkedListNode<(LogIndex Index, BatchId Id)>? found = null;
        (int nearest, long furthest) = (_needs.Count - 1, -1);
        for (LinkedListNode<(LogIndex Index, BatchId Id)>? kept = _order.Last; kept is not null; kept = kept.Previous)
        {
            while (nearest > 0 && _needs[nearest] > kept.Value.Index)
                nearest--;
            if (kept.Value.Index - _needs[nearest] > furthest)
                (found, furthest) = (kept, kept.Value.Index - _needs[nearest]);
        }
        return found;
    }

    private bool MakeRoom(long bytes, bool limitBinds)
    {
        while (_order.Count > 0 && _bytes + _openBytes + bytes > limit.Bytes)
            DropOne();
        if (limitBinds && _openBytes + bytes > limit.Bytes)
            return false;
        while (!memory.TryTake(MemoryAccount.Bodies, bytes))
        {
            if (_order.Count == 0)
                return false;
            DropOne();
        }
        return true;
    }

    private void DropOne() => Drop(_neededLast ?? _order.First!);

    private void Drop(LinkedListNode<(LogIndex Index, BatchId Id)> kept)
    {
        if (kept == _neededLast)
            _neededLast = kept.Previous;
        _order.Remove(kept);
        _bodies.Remove(kept.Value.Id, out BatchBody? body);
        _bytes -= body!.Reference.Bytes;
        memory.Release(MemoryAccount.Bodies, body.Reference.Bytes);
        body.Return();
    }
}
