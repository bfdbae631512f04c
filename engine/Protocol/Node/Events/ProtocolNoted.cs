using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>The ordering protocol explains a decision that shows in no other event, such as why a vote was refused.</summary>
/// <param name="Node">The node.</param>
/// <param name="What">The decision and its reason.</param>
public sealed record ProtocolNoted(NodeId Node, string What) : NodeEvent(Node), IStoredEvent<ProtocolNoted>
{
    /// <inheritdoc/>
    public static byte Number => 28;

    /// <inheritdoc/>
    public override string Text => What;

    /// <inheritdoc/>
    public static ProtocolNoted Read(NodeId node, ref EventReader fields) => new(node, fields.Text());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Text(What);
}
