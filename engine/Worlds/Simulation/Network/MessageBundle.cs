using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Several messages to one peer that are sent as one. The constant cost of a message then applies only once.</summary>
internal sealed class MessageBundle(IReadOnlyList<NetworkMessage> messages, long wireSize) : NetworkMessage
{
    /// <summary>The messages, in the order in which they were sent.</summary>
    internal IReadOnlyList<NetworkMessage> Messages { get; } = messages;

    /// <inheritdoc/>
    public override long WireSize { get; } = wireSize;

    /// <inheritdoc/>
    public override ulong TraceHash => Messages.Aggregate(StableHash.Empty, (hash, message) => StableHash.Mix(hash, message.TraceHash));
}
