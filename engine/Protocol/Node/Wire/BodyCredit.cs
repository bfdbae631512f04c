using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Tells an origin that a validator has released its bodies up to a sequence number from memory. The origin may send that many
/// bytes again.</summary>
public sealed class BodyCredit(long incarnation, long sequence) : NetworkMessage
{
    /// <summary>The incarnation of the origin.</summary>
    public long Incarnation { get; } = incarnation;

    /// <summary>The last released sequence number.</summary>
    public long Sequence { get; } = sequence;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + WireFormat.Position;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, Incarnation), Sequence);
}
