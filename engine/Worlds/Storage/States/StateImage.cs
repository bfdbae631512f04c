using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;

namespace Aurigraph.Storage.States;

/// <summary>The state of a node at one moment, read from a snapshot of its database. One thread carries out all calls in order.</summary>
/// <param name="image">The snapshot of the database; disposed with this image.</param>
/// <param name="state">The ledger state in the snapshot.</param>
/// <param name="mark">Says which rows are valid.</param>
/// <param name="reader">The thread that reads.</param>
/// <param name="open">The open images. Only that thread uses the set.</param>
internal sealed class StateImage(IKeyValueImage image, LedgerState state, BalanceMark mark, IReadQueue reader, HashSet<StateImage> open)
    : IStateImage
{
    private readonly byte[] _head = LedgerStateCodec.Write(state);
    private bool _closed;

    /// <inheritdoc/>
    public LedgerState State => state;

    /// <inheritdoc/>
    public long Length => _head.Length + (mark.Accounts.Count * sizeof(long));

    /// <inheritdoc/>
    public void Read(long offset, int length, IActorRef replyTo, Func<ReadOnlyMemory<byte>, object> completion)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(offset + length, Length);
        reader.Enqueue(() =>
        {
            if (!_closed)
                replyTo.Tell(completion(Part(offset, length)), ActorRefs.NoSender);
        }, length);
    }

    /// <inheritdoc/>
    public void Dispose() => reader.Enqueue(Close);

    /// <summary>Closes the image. Call it on the reading thread, or after that has ended.</summary>
    public void Close()
    {
        if (_closed)
            return;
        _closed = true;
        open.Remove(this);
        image.Dispose();
    }

    private byte[] Part(long offset, int length)
    {
        byte[] part = new byte[length];
        int ofHead = (int)Math.Clamp(_head.Length - offset, 0, length);
        _head.AsSpan((int)Math.Min(offset, _head.Length), ofHead).CopyTo(part);
        if (ofHead < length)
            CopyBalances(offset + ofHead - _head.Length, part.AsSpan(ofHead));
        return part;
    }

    /// <summary>Copies the balances of all accounts, in order, from a byte offset on. A part may begin and end within a balance.</summary>
    private void CopyBalances(long from, Span<byte> part)
    {
        long first = from / sizeof(long);
        long end = (from + part.Length + sizeof(long) - 1) / sizeof(long);
        long[] balances = new long[end - first];
        Array.Fill(balances, mark.Accounts.InitialBalance);
        image.Visit(AccountKey.Of(mark.Generation, first), AccountKey.Of(mark.Generation, end), (key, row) =>
        {
            balances[AccountKey.AccountOf(key) - first] = AccountRow.BalanceOf(row);
            return true;
        });
        if (!BitConverter.IsLittleEndian)
            BinaryPrimitives.ReverseEndianness(balances, balances);
        MemoryMarshal.AsBytes(balances.AsSpan()).Slice((int)(from % sizeof(long)), part.Length).CopyTo(part);
    }
}
