using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Tells a slow validator that the origin does not send it a body, so that it pulls the body as soon as it needs it.</summary>
public sealed class BodySkipped(BatchId id) : NetworkMessage
{
    /// <summary>The batch.</summary>
    public BatchId Id { get; } = id;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + WireFormat.Position;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, Id.Incarnation), Id.Sequence);
}
