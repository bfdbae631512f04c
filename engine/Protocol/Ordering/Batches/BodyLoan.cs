using System.Buffers;
using System.Runtime.InteropServices;

namespace Aurigraph.Ordering.Batches;

/// <summary>An array that a pool has lent for transactions, with a count of the references to it. Thread-safe.
/// <para>A loan counts bytes, because it is cut into parts that go their own ways. Whoever is done with a part returns it, once. Whoever
/// needs a part for longer than its owner must <see cref="Share"/> it first. The loan ends when all bytes are back.</para>
/// <para>A part that is never returned does no harm, since the garbage collector then frees the array. So rare paths need not return
/// anything. Each loan is an object of its own, so opening a part after its loan has ended throws, and never shows the bytes of another
/// loan.</para></summary>
/// <param name="bytes">The array.</param>
/// <param name="length">How many of its first bytes are lent; at least 1.</param>
/// <param name="ended">Gets the array back, on the thread that returns the last part.</param>
public sealed class BodyLoan(byte[] bytes, int length, Action<byte[]> ended) : MemoryManager<byte>
{
    private readonly int _length = length;
    private byte[]? _bytes = bytes;
    private long _owed = length;

    private byte[] Bytes => Volatile.Read(ref _bytes) ?? throw Ended();

    /// <summary>Whether memory is a part of a loan.</summary>
    public static bool Covers(ReadOnlyMemory<byte> part) => Of(part) is not null;

    /// <summary>Makes a part last until it is returned once more. Does nothing for memory that is not lent.</summary>
    /// <exception cref="ObjectDisposedException">The loan has ended.</exception>
    public static void Share(ReadOnlyMemory<byte> part) => Of(part)?.Owe(part.Length);

    /// <summary>Gives a part back. Does nothing for memory that is not lent.</summary>
    /// <exception cref="ObjectDisposedException">The loan has ended.</exception>
    public static void Return(ReadOnlyMemory<byte> part) => Of(part)?.Owe(-part.Length);

    /// <inheritdoc/>
    public override Span<byte> GetSpan() => Bytes.AsSpan(0, _length);

    /// <inheritdoc/>
    public override MemoryHandle Pin(int elementIndex = 0) => Bytes.AsMemory(elementIndex).Pin();

    /// <summary>The handle belongs to the array, and unpins it itself.</summary>
    public override void Unpin()
    {
    }

    /// <inheritdoc/>
    protected override bool TryGetArray(out ArraySegment<byte> segment)
    {
        segment = new ArraySegment<byte>(Bytes, 0, _length);
        return true;
    }

    /// <summary>A loan ends with the return of its last byte.</summary>
    protected override void Dispose(bool disposing)
    {
    }

    private static BodyLoan? Of(ReadOnlyMemory<byte> part) =>
        !part.IsEmpty && MemoryMarshal.TryGetMemoryManager<byte, BodyLoan>(part, out BodyLoan? loan) ? loan : null;

    private static ObjectDisposedException Ended() =>
        new(nameof(BodyLoan), "The bytes of transactions were used after they had been returned to their pool.");

    private void Owe(long change)
    {
        long owed = Interlocked.Add(ref _owed, change);
        if (owed < 0 || owed - change <= 0)
            throw Ended();
        if (owed == 0)
            ended(Interlocked.Exchange(ref _bytes, null) ?? throw Ended());
    }
}
