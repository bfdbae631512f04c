using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator sent a message of the ordering protocol. Raised only where <see cref="Ports.INodeProbe.WantsSentMessages"/> is
/// set.</summary>
/// <param name="Node">The node.</param>
/// <param name="Message">The message. In a simulation, the <see cref="MessageReceived"/> that follows has the same object.</param>
public sealed record MessageSent(NodeId Node, ProtocolMessage Message) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => $"sends {Message.ToSenderString()}";

    /// <inheritdoc/>
    public override bool IsDetail => true;
}
