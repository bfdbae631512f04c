using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Batches;

/// <summary>Transactions that are handled together: a single one or, at high rates, those of a short time span. Each keeps its own due
/// time.</summary>
public sealed class TransactionGroup
{
    private readonly long[] _scheduled;
    private readonly int _first;

    /// <summary>Creates a group of transactions that are not materialised.</summary>
    /// <param name="scheduled">When each is due, in nanoseconds, in ascending order; at least one. Not copied.</param>
    public TransactionGroup(long[] scheduled)
        : this(scheduled, default, null)
    {
    }

    /// <summary>Creates a group of materialised transactions.</summary>
    /// <param name="scheduled">When each is due, in nanoseconds, in ascending order; at least one. Not copied.</param>
    /// <param name="content">The concatenated transactions. Not copied. If there are calls, set <see cref="Shapes"/>.</param>
    /// <param name="submitter">Identifies who receives the results, or null.</param>
    public TransactionGroup(long[] scheduled, ReadOnlyMemory<byte> content, object? submitter)
        : this(scheduled, 0, content, submitter)
    {
    }

    private TransactionGroup(long[] scheduled, int first, ReadOnlyMemory<byte> content, object? submitter)
    {
        ArgumentOutOfRangeException.ThrowIfZero(scheduled.Length);
        _scheduled = scheduled;
        _first = first;
        Content = content;
        Submitter = submitter;
    }

    /// <summary>Number of transactions.</summary>
    public int Count => _scheduled.Length;

    /// <summary>When each transaction is due, in nanoseconds, in ascending order.</summary>
    public ReadOnlySpan<long> Scheduled => _scheduled;

    /// <summary>The concatenated transactions; empty if they are not materialised.</summary>
    public ReadOnlyMemory<byte> Content { get; internal set; }

    /// <summary>The size and the kind of each transaction; may be empty if all are plain transfers.</summary>
    public ReadOnlyMemory<TransactionShape> Shapes { get; init; }

    /// <summary>Identifies who receives the results, or null.</summary>
    public object? Submitter { get; }

    /// <summary>Position of the first transaction among those that were submitted together, from 0.</summary>
    public int First => _first;

    /// <summary>Time between the first and the last due time.</summary>
    public Duration Span => new(_scheduled[^1] - _scheduled[0]);

    /// <summary>The longest that a transaction has waited for the others; null if that is <see cref="Span"/>. Single requests can arrive
    /// together although they were due seconds apart.</summary>
    public Duration? GatheredFor { get; init; }

    /// <summary>How often these transactions were submitted before; 0 for the first submission.</summary>
    public int Attempt { get; init; }

    /// <summary>Whether an endpoint of this node has already found all signatures valid.</summary>
    public bool IsVerified { get; set; }

    /// <summary>Whether the submitter has already taken their <see cref="Admission.IAdmissionRoom">room in the node</see>.</summary>
    public bool HasRoom { get; init; }

    /// <summary>When the group was admitted: the end of its admission phase.</summary>
    public VirtualTime AdmittedAt { get; internal set; }

    /// <summary>The bytes of the first transactions, with their signatures.</summary>
    /// <param name="count">Their number, from 0 to <see cref="Count"/>.</param>
    /// <param name="transferBytes">The size of a plain transfer.</param>
    public long BytesOfFirst(int count, long transferBytes) => Shapes.IsEmpty ? count * transferBytes : Sum(Shapes.Span[..count]);

    /// <summary>How many of the first transactions fit into so many bytes, if a plain transfer has the other number.</summary>
    public int CountWithin(long bytes, long transferBytes)
    {
        if (Shapes.IsEmpty)
            return (int)Math.Clamp(bytes / transferBytes, 0, Count);
        int count = 0;
        for (ReadOnlySpan<TransactionShape> shapes = Shapes.Span; count < shapes.Length && shapes[count].Bytes <= bytes; count++)
            bytes -= shapes[count].Bytes;
        return count;
    }

    /// <summary>The bytes of each transaction; nothing if they are not materialised.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Transactions()
    {
        for (int i = 0, at = 0; at < Content.Length; i++)
        {
            int length = Shapes.IsEmpty ? Content.Length / Count : Shapes.Span[i].Bytes;
            yield return Content.Slice(at, length);
            at += length;
        }
    }

    /// <summary>Splits the group after a number of transactions.</summary>
    public (TransactionGroup Head, TransactionGroup Tail) Split(int count) => (Part(0, count), Part(count, Count - count));

    /// <summary>Returns the first transactions of the group.</summary>
    public TransactionGroup Take(int count) => count == Count ? this : Part(0, count);

    /// <summary>Returns the group with a copy of its bytes. A part would keep those of the whole submission in memory.</summary>
    public TransactionGroup Detached() => CopiedTo(new byte[Content.Length]);

    /// <summary>The same with a copy in the given memory.</summary>
    /// <param name="room">Exactly as long as <see cref="Content"/>.</param>
    public TransactionGroup CopiedTo(Memory<byte> room)
    {
        Content.CopyTo(room);
        return new TransactionGroup(_scheduled, _first, room, Submitter)
        {
            Shapes = Shapes,
            AdmittedAt = AdmittedAt,
            Attempt = Attempt,
            IsVerified = IsVerified,
            HasRoom = HasRoom,
            GatheredFor = GatheredFor,
        };
    }

    /// <summary>Returns a part of the group.</summary>
    /// <param name="from">Position of the first transaction, from 0.</param>
    /// <param name="count">Number of transactions; at least 1.</param>
    public TransactionGroup Part(int from, int count)
    {
        int size = Content.Length / Count;
        ReadOnlyMemory<byte> content = size == 0 ? default : Content[(int)BytesOfFirst(from, size)..(int)BytesOfFirst(from + count, size)];
        return new TransactionGroup(_scheduled[from..(from + count)], _first + from, content, Submitter)
        {
            Shapes = Shapes.IsEmpty ? default : Shapes.Slice(from, count),
            AdmittedAt = AdmittedAt,
            Attempt = Attempt,
            IsVerified = IsVerified,
            HasRoom = HasRoom,
            GatheredFor = GatheredFor,
        };
    }

    private static long Sum(ReadOnlySpan<TransactionShape> shapes)
    {
        long bytes = 0;
        foreach (TransactionShape shape in shapes)
            bytes += shape.Bytes;
        return bytes;
    }
}
