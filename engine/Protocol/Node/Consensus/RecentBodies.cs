using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Keeps the bodies of applied entries in memory while a node that lags has yet to get them. Writes to the log bypass the page
/// cache, so each of them would otherwise cost a read of the disk. Pure.</summary>
/// <remarks>It takes only memory that the bodies of open batches leave free, and gives that back as soon as they need it. The oldest body
/// always goes first.</remarks>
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
    private readonly Queue<(LogIndex Index, BatchId Id)> _order = new();

    [KeptAtRest]
    private readonly Dictionary<BatchId, BatchBody> _bodies = [];

    // For each node, the first entry that it lacks, and when that last changed or was not applied here yet.
    private readonly NodeMap<(LogIndex Next, VirtualTime At)> _progress = new();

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
            DropOldest();
        BatchReference batch = body.Reference;
        if (_bodies.ContainsKey(batch.Id) || !MakeRoom(batch.Bytes, limitBinds: true))
            return;
        _order.Enqueue((index, batch.Id));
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
        LogIndex needed = _last.Next;
        foreach ((NodeId node, LogIndex next) in positions)
        {
            ref (LogIndex Next, VirtualTime At) known = ref _progress.At(node);
            if (next != known.Next || next > _last)
                known = (next, now);
            if (now - known.At < _patience)
                needed = LogIndex.Min(needed, next);
        }
        while (_order.TryPeek(out (LogIndex Index, BatchId Id) oldest) && oldest.Index < needed)
            DropOldest();
    }

    private bool MakeRoom(long bytes, bool limitBinds)
    {
        while (_order.Count > 0 && _bytes + _openBytes + bytes > limit.Bytes)
            DropOldest();
        if (limitBinds && _openBytes + bytes > limit.Bytes)
            return false;
        while (!memory.TryTake(MemoryAccount.Bodies, bytes))
        {
            if (_order.Count == 0)
                return false;
            DropOldest();
        }
        return true;
    }

    private void DropOldest()
    {
        _bodies.Remove(_order.Dequeue().Id, out BatchBody? body);
        _bytes -= body!.Reference.Bytes;
        memory.Release(MemoryAccount.Bodies, body.Reference.Bytes);
        body.Return();
    }
}
