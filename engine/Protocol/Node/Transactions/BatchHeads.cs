using System.Runtime.CompilerServices;

namespace Aurigraph.Node.Transactions;

/// <summary>The first <see cref="Transfer.MinSize"/> bytes of each transaction of one batch, side by side. In the batch, each lies in
/// another cache line, and a large batch has left the processor's cache when it is committed. So the ledger reads it only once, and all its
/// steps work on this copy. Not thread-safe.</summary>
internal sealed class BatchHeads
{
    private Transfer[] _heads = [];
    private int _count;

    /// <summary>The heads of the batch that was read last, in order.</summary>
    public ReadOnlySpan<Transfer> All => _heads.AsSpan(0, _count);

    /// <summary>Whether any transaction may be a call or a deployment. Both have a mark that makes the payee negative.</summary>
    public bool HasMarks { get; private set; }

    /// <summary>Replaces the heads, and returns this object.</summary>
    /// <param name="content">The transactions. An incomplete one at the end is left out.</param>
    /// <param name="size">Size of a plain transfer in bytes; at least <see cref="Transfer.MinSize"/>.</param>
    /// <remarks>The runtime optimises a method only after 1,000 calls, and large batches take long to make that many.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public BatchHeads Read(ReadOnlySpan<byte> content, int size)
    {
        (int count, long payees) = (0, 0);
        while (Call.LengthOfFirst(content, size) is > 0 and int length)
        {
            if (count == _heads.Length)
                Array.Resize(ref _heads, Math.Max((2 * count) + 1, count + (content.Length / size)));
            var head = Transfer.Read(content);
            _heads[count++] = head;
            payees |= head.To;
            content = content[length..];
        }
        (_count, HasMarks) = (count, payees < 0 || !content.IsEmpty);
        return this;
    }
}
