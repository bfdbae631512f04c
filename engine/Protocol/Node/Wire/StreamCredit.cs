using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A business or slim node has applied the committed stream up to an index. The validator may send that many bytes
/// again.</summary>
public sealed class StreamCredit(LogIndex applied) : NetworkMessage
{
    /// <summary>The sender's applied index.</summary>
    public LogIndex Applied { get; } = applied;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 8;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Empty, Applied.Value);
}
