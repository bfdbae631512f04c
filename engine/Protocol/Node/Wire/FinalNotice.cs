using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>The leader tells an origin that its batches up to a sequence number are committed and applied.</summary>
public sealed class FinalNotice(BatchId last, FinalityStamp stamp) : NetworkMessage
{
    /// <summary>The last of these batches.</summary>
    public BatchId Last { get; } = last;

    /// <summary>When the leader held and committed the last batch.</summary>
    public FinalityStamp Stamp { get; } = stamp;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + WireFormat.Position + 16;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, Last.Incarnation), Last.Sequence);
}
