using System.Runtime.CompilerServices;

namespace Aurigraph.Node.Transactions;

/// <summary>Reads the transfers of concatenated transactions in order. Each lies in another cache line, so it reads several ahead: the
/// processor then waits for all of them at once.</summary>
/// <param name="content">The transactions. An incomplete one at the end is ignored.</param>
/// <param name="size">Size of a plain transfer in bytes; at least <see cref="Transfer.MinSize"/>.</param>
internal ref struct TransferReader(ReadOnlySpan<byte> content, int size)
{
    private const int Ahead = 32;

    private ReadOnlySpan<byte> _rest = content;
    private Block _block;
    private int _next;
    private int _count;

    /// <summary>Reads the next transfer. Returns false at the end.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryRead(out Transfer transfer)
    {
        bool hasMore = _next < _count || ReadAhead();
        transfer = hasMore ? _block[_next++] : default;
        return hasMore;
    }

    private bool ReadAhead()
    {
        ReadOnlySpan<byte> rest = _rest;
        int count = 0;
        while (count < Ahead && Call.LengthOfFirst(rest, size) is > 0 and int length)
        {
            _block[count++] = Transfer.Read(rest);
            rest = rest[length..];
        }
        _rest = rest;
        (_next, _count) = (0, count);
        return count > 0;
    }

    [InlineArray(Ahead)]
    private struct Block
    {
        private Transfer _first;
    }
}
