using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A slim node asks another one for the next entries of a gap in its archive. From protocol version 5 on.</summary>
public sealed class ArchiveRequest(LogIndex first, LogIndex last, ulong hashAfter) : NetworkMessage
{
    /// <summary>The first index that the sender lacks.</summary>
    public LogIndex First { get; } = first;

    /// <summary>The last index of the gap.</summary>
    public LogIndex Last { get; } = last;

    /// <summary>The sender's state hash after that index.</summary>
    public ulong HashAfter { get; } = hashAfter;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 24;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, First.Value), Last.Value);

    /// <summary>Whether another request asks for the same.</summary>
    public bool IsLike(ArchiveRequest other) => (First, Last, HashAfter) == (other.First, other.Last, other.HashAfter);
}
