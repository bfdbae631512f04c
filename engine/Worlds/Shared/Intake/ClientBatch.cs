using System.Runtime.InteropServices;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Worlds.Intake;

/// <summary>The batch that a client's stream is handing to a node. It finds the transactions, and submits them in as many parts as their
/// faults and the node's room require. One object serves all batches of a stream. Not thread-safe.</summary>
/// <param name="entrance">Leads to the node.</param>
/// <param name="size">The size of a plain transfer with its signature, in bytes.</param>
internal sealed class ClientBatch(NodeEntrance entrance, int size)
{
    private const int IdleStartsMax = 512;

    // Where each transaction begins, and then where the last one ends.
    private readonly List<int> _starts = [];
    private ReadOnlyMemory<byte> _content;
    private RejectionReason _obstacle;

    /// <summary>The number of whole transactions.</summary>
    public int Count => _starts.Count - 1;

    /// <summary>Whether no bytes are left after them.</summary>
    public bool IsWhole => _starts[^1] == _content.Length;

    /// <summary>Whether any of them is a call.</summary>
    public bool HasCalls { get; private set; }

    /// <summary>If the last <see cref="TrySubmit"/> has submitted nothing, the reason.</summary>
    public RejectionReason Obstacle => _obstacle;

    /// <summary>Takes the next batch, whose bytes are not copied. If a pool has lent them, the caller still returns them.</summary>
    public void Open(ReadOnlyMemory<byte> content)
    {
        _content = content;
        _starts.Clear();
        _starts.Add(0);
        foreach (Range range in new TransactionRanges(content.Span, size))
            _starts.Add(range.End.Value);
        HasCalls = Call.IsIn(content.Span, size);
    }

    /// <summary>Lets go of the batch, so that an idle stream holds little memory.</summary>
    public void Close()
    {
        _content = default;
        _starts.Clear();
        _starts.Capacity = Math.Min(_starts.Capacity, IdleStartsMax);
    }

    /// <summary>The bytes of some transactions.</summary>
    public ReadOnlyMemory<byte> BytesOf(int first, int count) => _content[_starts[first].._starts[first + count]];

    /// <summary>Returns how many transactions from a place on are valid, or are wrong in the same way.</summary>
    /// <param name="first">The place, below <see cref="Count"/>.</param>
    /// <param name="faultOf">Says what is wrong with a transaction; null if nothing is.</param>
    public (int Length, TFault? Fault) Alike<TFault>(int first, Func<ReadOnlySpan<byte>, TFault?> faultOf)
        where TFault : class
    {
        ReadOnlySpan<byte> content = _content.Span;
        TFault? fault = faultOf(content[_starts[first].._starts[first + 1]]);
        int end = first + 1;
        while (end < Count && Equals(faultOf(content[_starts[end].._starts[end + 1]]), fault))
            end++;
        return (end - first, fault);
    }

    /// <summary>Submits as many transactions from a place on as find room, and returns their number. It rejects none.</summary>
    /// <param name="first">The place.</param>
    /// <param name="due">The due time of each transaction that may be submitted, in nanoseconds.</param>
    /// <param name="readerOf">Returns who learns the outcomes of so many transactions.</param>
    public int TrySubmit(int first, long[] due, Func<int, IOutcomeReader> readerOf)
    {
        int room = entrance.Reserve(CollectionsMarshal.AsSpan(_starts).Slice(first, due.Length + 1), out _obstacle);
        if (room == 0)
            return 0;
        ReadOnlyMemory<byte> content = BytesOf(first, room);
        if (content.Length < _content.Length)
            (due, content) = (due[..room], content.ToArray()); // A part would keep the whole batch in memory.
        BodyPool.Share(content);
        TransactionShape[] shapes = HasCalls ? TransactionShape.AllOf(content, size) : [];
        bool hasRoom = entrance.Room is not null;
        entrance.SubmitReserved(new TransactionGroup(due, content, readerOf(room)) { Shapes = shapes, HasRoom = hasRoom });
        return room;
    }
}
