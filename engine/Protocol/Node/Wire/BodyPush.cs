using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Wire;

/// <summary>Carries a body from its origin to a validator, or from a validator that answers a <see cref="BodyPull"/>.</summary>
public sealed class BodyPush(BatchBody body, bool pulled) : NetworkMessage
{
    /// <summary>The body.</summary>
    public BatchBody Body { get; } = body;

    /// <summary>Whether it answers a <see cref="BodyPull"/>.</summary>
    public bool Pulled { get; } = pulled;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + WireFormat.Reference + 1 + Body.Reference.Bytes;

    /// <summary>Excludes a body sent by its origin, since the mempool accounts for it. Includes a body read back to answer a
    /// pull.</summary>
    public override long HeldSize => Pulled ? WireSize : WireFormat.Frame + WireFormat.Reference + 1;

    /// <inheritdoc/>
    public override IEnumerable<BatchBody> Bodies => [Body];

    /// <inheritdoc/>
    public override ulong TraceHash => Body.Reference.TraceHash;
}
