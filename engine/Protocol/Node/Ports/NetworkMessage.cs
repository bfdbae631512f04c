using Aurigraph.Node.Batches;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Ports;

/// <summary>A message between nodes. Immutable, since sender and receiver share the object in a simulation.</summary>
public abstract class NetworkMessage
{
    /// <summary>Size on the wire in bytes, including framing.</summary>
    public abstract long WireSize { get; }

    /// <summary>Bytes of memory that the message holds while it is queued. Excludes what the sender already accounts for elsewhere, such as
    /// a body in the mempool or under <see cref="MemoryAccount.Bodies"/>.</summary>
    public virtual long HeldSize => WireSize;

    /// <summary>A hash of the content for the trace, the same in every process.</summary>
    public abstract ulong TraceHash { get; }

    /// <summary>The bodies of batches that the message carries. Its receiver gets one reference to the bytes of each.</summary>
    public virtual IEnumerable<BatchBody> Bodies => [];

    /// <summary>Gives the frame that this message was decoded from back to its pool, except for the <see cref="Bodies"/>. Call this once,
    /// before the node gets the message.</summary>
    /// <param name="frame">The frame, which may be memory that no pool has lent.</param>
    public void ReturnHeadOf(ReadOnlyMemory<byte> frame)
    {
        // A message without bodies may refer to other bytes of its frame, so that frame is left to the garbage collector.
        if (BodyLoan.Covers(frame) && Bodies.Sum(body => body.Payload.Content.Length) is > 0 and int bodyBytes)
            BodyPool.ReturnAllBut(frame, bodyBytes);
    }
}
