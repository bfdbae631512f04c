namespace Aurigraph.Simulation.Storage;

/// <summary>The blocks of a container's logs that Linux has in its page cache. They take only memory that nothing else wants, and the
/// block that was used longest ago goes first.</summary>
/// <remarks>Not modelled: the pages of other files, such as the program and checkpoints.</remarks>
/// <param name="blockBytes">The size of a block; positive.</param>
/// <param name="freeBytes">Returns the memory that the processes leave free now.</param>
internal sealed class LogCache(long blockBytes, Func<long> freeBytes)
{
    /// <summary>What Linux reads ahead by default, bytes.</summary>
    private const long ReadAhead = 128 << 10;

    private const long PageBytes = 4 << 10;
    private const int BlocksPerSegmentMin = 16;

    private readonly LinkedList<(int Node, long Block)> _byLastUse = [];
    private readonly Dictionary<(int Node, long Block), LinkedListNode<(int Node, long Block)>> _blocks = [];

    /// <summary>The size of a block, bytes.</summary>
    public long BlockBytes => blockBytes;

    /// <summary>The size of a block for logs with segments of a size, bytes.</summary>
    public static long BlockBytesFor(long segmentBytes) => Math.Clamp(segmentBytes / BlocksPerSegmentMin, PageBytes, ReadAhead);

    /// <summary>A node writes or reads a block of its log. Returns whether the block was in the cache; afterwards it is.</summary>
    public bool Use(int node, long block)
    {
        // Even a full container keeps the block that is being read.
        for (long room = Math.Max(1, freeBytes() / blockBytes); _blocks.Count > room; _byLastUse.RemoveFirst())
            _blocks.Remove(_byLastUse.First!.Value);
        if (!_blocks.TryGetValue((node, block), out LinkedListNode<(int Node, long Block)>? cached))
        {
            _blocks.Add((node, block), _byLastUse.AddLast((node, block)));
            return false;
        }
        _byLastUse.Remove(cached);
        _byLastUse.AddLast(cached);
        return true;
    }

    /// <summary>Drops a block, if it is in the cache.</summary>
    public void Drop(int node, long block)
    {
        if (_blocks.Remove((node, block), out LinkedListNode<(int Node, long Block)>? cached))
            _byLastUse.Remove(cached);
    }

    /// <summary>Drops all blocks of a node.</summary>
    public void DropAll(int node)
    {
        foreach ((_, long block) in _byLastUse.Where(cached => cached.Node == node).ToArray())
            Drop(node, block);
    }
}
