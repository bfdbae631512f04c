using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A validator that does not vote in its current disk generation reports that generation. A receiver that knows the founders of
/// the cluster tells them to one that does not. The leader adds the generation as a new member.</summary>
public sealed class DiskGenerationNotice(long diskGeneration, bool isFounded, long answered) : NetworkMessage
{
    /// <summary>The sender's disk generation.</summary>
    public long DiskGeneration { get; } = diskGeneration;

    /// <summary>Whether the sender knows the founders of the cluster.</summary>
    public bool IsFounded { get; } = isFounded;

    /// <summary>The receiver's disk generation if this answers its notice, else 0.</summary>
    public long Answered { get; } = answered;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 17;

    /// <inheritdoc/>
    public override ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, DiskGeneration), IsFounded ? 1L : 0L), Answered);
}
