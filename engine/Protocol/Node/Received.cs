using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>A message from another node, as delivered to an actor.</summary>
/// <param name="From">The sender.</param>
/// <param name="Message">The message.</param>
internal sealed record Received(NodeId From, NetworkMessage Message) : ITraced
{
    /// <inheritdoc/>
    public ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, WireCodec.NumberOf(Message)), From.Key), Message.TraceHash);
}
