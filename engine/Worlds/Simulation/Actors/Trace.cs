using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Actors;

/// <summary>
/// A running hash over all deliveries to actors in a run: virtual time, receiver and, for messages of the network and of clients, content.
/// Two runs are equal when their hashes are.
/// The trace also keeps the hash and the last delivery of each block of deliveries. Comparing the blocks of two runs shows the block in
/// which they diverge; a repeated run that captures this block lists its deliveries one by one.
/// </summary>
public sealed class Trace
{
    /// <summary>The default number of deliveries per block.</summary>
    public const int DefaultBlockSize = 65_536;

    /// <summary>Most blocks that are kept beside the last one. Its hash covers those in between.</summary>
    public const int BlocksMax = 65_536;

    // Stands for the content of messages between the actors of a node. Names of types are not hashed, so that renaming them leaves traces
    // as they are.
    private const ulong InternalMessage = 1;

    private readonly int _blockSize;
    private readonly int _capturedBlock;
    private readonly List<TraceBlock> _closed = [];
    private readonly List<string> _captured = [];
    private ulong _hash = StableHash.Empty;
    private long _blocks;
    private int _inBlock;
    private VirtualTime _lastTime;
    private string _lastPath = "";
    private object? _lastMessage;

    /// <summary>Creates an empty trace.</summary>
    /// <param name="blockSize">Deliveries per block; at least 1.</param>
    /// <param name="capturedBlock">The block, counted from 0, whose deliveries are kept as text; negative for none.</param>
    public Trace(int blockSize = DefaultBlockSize, int capturedBlock = -1)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(blockSize, 1);
        _blockSize = blockSize;
        _capturedBlock = capturedBlock;
    }

    /// <summary>The hash of all deliveries so far, as 16 hexadecimal digits.</summary>
    public string Hash => _hash.ToString("x16");

    /// <summary>The number of deliveries so far.</summary>
    public long Deliveries => (_blocks * _blockSize) + _inBlock;

    /// <summary>The blocks so far, up to <see cref="BlocksMax"/>, and the last one, which may be incomplete.</summary>
    public IReadOnlyList<TraceBlock> Blocks => _inBlock == 0 && _blocks == _closed.Count ? [.. _closed] : [.. _closed, CloseBlock()];

    /// <summary>The deliveries of the captured block as text.</summary>
    public IReadOnlyList<string> Captured => _captured;

    /// <summary>The first block in which two traces differ, counted from 0; -1 when the traces are equal.</summary>
    public static int FirstDifference(IReadOnlyList<TraceBlock> one, IReadOnlyList<TraceBlock> other)
    {
        int both = Math.Min(one.Count, other.Count);
        for (int i = 0; i < both; i++)
        {
            if (one[i].Hash != other[i].Hash || one[i].Deliveries != other[i].Deliveries)
                return i;
        }
        return one.Count == other.Count ? -1 : both;
    }

    /// <summary>Adds a delivery.</summary>
    /// <param name="time">Virtual time of the delivery.</param>
    /// <param name="path">The actor's path, without address and incarnation.</param>
    /// <param name="pathHash">The stable hash of the path.</param>
    /// <param name="message">The delivered message.</param>
    internal void Record(VirtualTime time, string path, ulong pathHash, object message)
    {
        ulong content = message switch
        {
            ITraced traced => traced.TraceHash,
            NetworkMessage network => network.TraceHash,
            _ => InternalMessage,
        };
        _hash = StableHash.Mix(StableHash.Mix(_hash ^ pathHash, time.Nanoseconds), content);
        _lastTime = time;
        _lastPath = path;
        _lastMessage = message;
        _inBlock++;
        if (_blocks == _capturedBlock)
            Capture(content);
        if (_inBlock == _blockSize)
        {
            if (_blocks++ < BlocksMax)
                _closed.Add(CloseBlock());
            _inBlock = 0;
        }
    }

    private void Capture(ulong content) => _captured.Add($"{_lastTime} {_lastPath} {NameOf(_lastMessage!)} {content:x16}");

    private TraceBlock CloseBlock() => new(Hash, _inBlock, _lastTime, $"{_lastPath} {NameOf(_lastMessage!)}");

    private static string NameOf(object message) => message.GetType().ToString();
}
