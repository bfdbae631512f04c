using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator received a message of the ordering protocol. Raised only where <see cref="Ports.INodeProbe.WantsMessages"/> is
/// set.</summary>
/// <param name="Node">The node.</param>
/// <param name="Message">The message. Read from a journal, it is its text.</param>
public sealed record MessageReceived(NodeId Node, object Message) : NodeEvent(Node), IStoredEvent<MessageReceived>
{
    /// <inheritdoc/>
    public static byte Number => 29;

    /// <inheritdoc/>
    public override string Text => $"receives {Message}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static MessageReceived Read(NodeId node, ref EventReader fields) => new(node, fields.Text());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Text(Message.ToString() ?? "");
}
