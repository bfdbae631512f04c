using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>The thread that reads bodies from a node's log, one request after the other. Only blocks that the page cache lacks come from
/// the disk. So nodes that lag by about the same amount share their reads.</summary>
/// <param name="disk">The disk.</param>
/// <param name="node">Index of the node among those that share the disk, from 0.</param>
/// <param name="cache">The page cache of the node's container.</param>
/// <param name="segmentBytes">The size of a segment of the log.</param>
/// <param name="copyPerByteNs">The time to copy a byte from the cache. It delays the thread, but is charged to no core.</param>
internal sealed class LogReader(VirtualDisk disk, int node, LogCache cache, long segmentBytes, double copyPerByteNs) : IKernelEvent
{
    /// <summary>When a real log begins a segment, it drops all but this many full ones from the cache.</summary>
    internal const int CachedSegments = 4;

    private readonly Queue<(IReadOnlyList<LogExtent> Bodies, IKernelEvent Done)> _requests = new();
    private long _writtenTo;
    private long _droppedBlocks;
    private long _incarnation;

    /// <summary>Whether writes leave their bytes in the cache. A synced log bypasses the cache.</summary>
    public bool CachesWrites { get; init; }

    /// <summary>A body was written.</summary>
    public void OnWritten(LogExtent body)
    {
        if (CachesWrites)
            _ = Use(body);
        _writtenTo = Math.Max(_writtenTo, body.End);
        long keptFrom = ((_writtenTo / segmentBytes) - CachedSegments) * segmentBytes;
        for (; _droppedBlocks < keptFrom / cache.BlockBytes; _droppedBlocks++)
            cache.Drop(node, _droppedBlocks);
    }

    /// <summary>Queues a read. The event fires when all its bodies are in the node's memory.</summary>
    public void Read(IReadOnlyList<LogExtent> bodies, IKernelEvent done)
    {
        _requests.Enqueue((bodies, done));
        if (_requests.Count == 1)
            Begin(bodies);
    }

    /// <summary>Drops the requests of a node that has crashed. The cache outlives the process.</summary>
    public void Cancel()
    {
        _requests.Clear();
        _incarnation++;
    }

    /// <summary>The machine has lost power, or the disk was replaced.</summary>
    public void ClearCache() => cache.DropAll(node);

    /// <summary>The first request is done.</summary>
    void IKernelEvent.Fire(long argument)
    {
        if (argument != _incarnation)
            return;
        IKernelEvent done = _requests.Dequeue().Done;
        if (_requests.Count > 0)
            Begin(_requests.Peek().Bodies);
        done.Fire(0);
    }

    private void Begin(IReadOnlyList<LogExtent> bodies)
    {
        long missed = bodies.Sum(Use);
        var copying = new Duration((long)(copyPerByteNs * bodies.Sum(body => body.Bytes)));
        if (missed > 0)
            disk.Read(node, missed, this, _incarnation, latency: copying);
        else
            disk.Kernel.PostAfter(copying, this, _incarnation);
    }

    /// <summary>Brings the blocks of a body into the cache. Returns the bytes of those that were missing.</summary>
    private long Use(LogExtent body)
    {
        long missed = 0;
        for (long block = body.Offset / cache.BlockBytes; block * cache.BlockBytes < body.End; block++)
            missed += cache.Use(node, block) ? 0 : cache.BlockBytes;
        return missed;
    }
}
