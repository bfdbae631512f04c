using System.Buffers;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Batches;

/// <summary>Lends the memory for transactions on their way through a node. They live just long enough to survive a garbage collection,
/// which would copy them while all threads stand still. <see cref="BodyLoan"/> has the rules for its users. Thread-safe.</summary>
/// <remarks><see cref="ArrayPool{T}"/> would round sizes up to powers of two, and has no limit in bytes.</remarks>
/// <param name="smallestBytes">Smaller arrays are not lent, because they cost the garbage collector little; at least 1.</param>
/// <param name="idleBytesMax">The most bytes that wait for reuse; not negative.</param>
public sealed class BodyPool(int smallestBytes, long idleBytesMax)
{
    /// <summary>Bounds the search for an array that fits.</summary>
    private const int IdleArraysMax = 1_024;

    private const byte Poison = 0xDE;

    private readonly Lock _gate = new();

    // In the order of their return.
    [KeptAtRest(IdleArraysMax)]
    private readonly List<(int Length, byte[] Bytes)> _idle = [];

    private long _idleBytes;
    private Action<byte[]>? _keepIdle;

    /// <summary>Whether returned arrays are overwritten, so that a check notices a reader who opened its part in time but reads it too
    /// late.</summary>
    public bool Poisons { get; init; }

    /// <summary>Lends memory with arbitrary content. Its array is at most 50 % larger.</summary>
    /// <param name="length">The size in bytes; not negative.</param>
    public Memory<byte> Lend(int length)
    {
        if (length < smallestBytes)
            return GC.AllocateUninitializedArray<byte>(length);
        // The spare eighth lets a new array serve slightly larger loans later.
        byte[] bytes = TakeIdle(length) ?? GC.AllocateUninitializedArray<byte>((int)Math.Min(Array.MaxLength, length + (length / 8L)));
        return new BodyLoan(bytes, length, _keepIdle ??= KeepIdle).Memory;
    }

    /// <summary>Makes a part last until it is returned once more. Does nothing for memory that no pool has lent.</summary>
    /// <exception cref="ObjectDisposedException">The loan has ended.</exception>
    public static void Share(ReadOnlyMemory<byte> part) => BodyLoan.Share(part);

    /// <summary>Gives a part back. Does nothing for memory that no pool has lent.</summary>
    /// <exception cref="ObjectDisposedException">The loan has ended.</exception>
    public static void Return(ReadOnlyMemory<byte> part) => BodyLoan.Return(part);

    /// <summary>Gives back a frame, except for the parts of it that the caller has passed on.</summary>
    /// <param name="frame">The frame, which may be memory that no pool has lent.</param>
    /// <param name="passedBytes">The size of those parts together, from 0 to the size of the frame.</param>
    /// <exception cref="ObjectDisposedException">The loan has ended.</exception>
    public static void ReturnAllBut(ReadOnlyMemory<byte> frame, int passedBytes) => Return(frame[passedBytes..]);

    /// <summary>Takes the smallest array that fits; null if there is none, or if it would waste too much.</summary>
    private byte[]? TakeIdle(int length)
    {
        lock (_gate)
        {
            (int best, int leastSpare) = (-1, length / 2);
            for (int place = 0; place < _idle.Count; place++)
            {
                int spare = _idle[place].Length - length;
                if (spare >= 0 && spare <= leastSpare)
                    (best, leastSpare) = (place, spare);
            }
            return best < 0 ? null : RemoveAt(best);
        }
    }

    private void KeepIdle(byte[] bytes)
    {
        if (Poisons)
            bytes.AsSpan().Fill(Poison);
        lock (_gate)
        {
            _idle.Add((bytes.Length, bytes));
            _idleBytes += bytes.Length;
            while (_idleBytes > idleBytesMax || _idle.Count > IdleArraysMax)
                RemoveAt(0);
        }
    }

    private byte[] RemoveAt(int place)
    {
        byte[] bytes = _idle[place].Bytes;
        _idle.RemoveAt(place);
        _idleBytes -= bytes.Length;
        return bytes;
    }
}
