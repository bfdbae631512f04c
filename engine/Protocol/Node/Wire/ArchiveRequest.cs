using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A slim node asks another one or a validator for the next entries of a gap in its archive. A request for no entries is a
/// confirmation.</summary>
public sealed class ArchiveRequest(LogIndex first, LogIndex last, ulong hashAfter) : NetworkMessage
{
    /// <summary>The first index that the sender lacks.</summary>
    public LogIndex First { get; } = first;

    /// <summary>The last index of the gap.</summary>
    public LogIndex Last { get; } = last;

    /// <summary>The sender's state hash after that index.</summary>
    public ulong HashAfter { get; } = hashAfter;

    /// <summary>Whether it only tells a validator that the sender needs none of the entries up to <see cref="Last"/>.</summary>
    public bool IsConfirmation => First > Last;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 24;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, First.Value), Last.Value);

    /// <summary>Makes a confirmation of the entries up to an index.</summary>
    public static ArchiveRequest Confirming(LogIndex upTo) => new(upTo.Next, upTo, hashAfter: 0);

    /// <summary>Whether another request asks for the same.</summary>
    public bool IsLike(ArchiveRequest other) => (First, Last, HashAfter) == (other.First, other.Last, other.HashAfter);
}
