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
}
