using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;

namespace Aurigraph.Storage.States.Whole;

/// <summary>A whole checkpoint as the content of a snapshot. One thread carries out all calls in order.</summary>
/// <param name="file">The accounts; disposed with this image.</param>
/// <param name="state">The ledger state of the checkpoint.</param>
/// <param name="reader">The thread that reads.</param>
/// <param name="open">The files of open images. Only that thread uses the set.</param>
internal sealed class AccountFileImage(AccountFile file, LedgerState state, IReadQueue reader, HashSet<AccountFile> open) : IStateImage
{
    private readonly byte[] _head = LedgerStateCodec.Write(state);

    /// <inheritdoc/>
    public LedgerState State => state;

    /// <inheritdoc/>
    public long Length => _head.Length + file.Length;

    /// <inheritdoc/>
    public void Read(long offset, int length, IActorRef replyTo, Func<ReadOnlyMemory<byte>, object> completion)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(offset + length, Length);
        reader.Enqueue(() =>
        {
            if (open.Contains(file))
                replyTo.Tell(completion(Part(offset, length)), ActorRefs.NoSender);
        }, length);
    }

    /// <inheritdoc/>
    public void Dispose() => reader.Enqueue(() =>
    {
        open.Remove(file);
        file.Dispose();
    });

    private byte[] Part(long offset, int length)
    {
        byte[] part = new byte[length];
        int ofHead = (int)Math.Clamp(_head.Length - offset, 0, length);
        _head.AsSpan((int)Math.Min(offset, _head.Length), ofHead).CopyTo(part);
        file.Read(offset + ofHead - _head.Length, part.AsSpan(ofHead));
        return part;
    }
}
