using Akka.Actor;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Node.Ports;

/// <summary>The state at one moment, which can be read in parts while the current state changes; the content of a snapshot. Its bytes are
/// the state followed by the balances of all accounts in order, the same as <see cref="LedgerStateCodec"/> writes for balances in memory,
/// and then by all records. Old data cannot be reclaimed until the image is disposed.</summary>
public interface IStateImage : IDisposable
{
    /// <summary>The state, without the balances.</summary>
    LedgerState State { get; }

    /// <summary>Size of the image in bytes.</summary>
    long Length { get; }

    /// <summary>Reads a part and sends the message that <paramref name="completion"/> makes of it. Sends nothing once the image is
    /// disposed.</summary>
    /// <param name="offset">Byte offset of the part.</param>
    /// <param name="length">Size of the part in bytes; it must lie within the image.</param>
    /// <param name="replyTo">Receives the result.</param>
    /// <param name="completion">Makes the result message from the bytes.</param>
    void Read(long offset, int length, IActorRef replyTo, Func<ReadOnlyMemory<byte>, object> completion);
}
