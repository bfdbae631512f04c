using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node found a broken invariant and stopped.</summary>
/// <param name="Node">The node.</param>
/// <param name="Cause">What is broken.</param>
public sealed record NodeFailed(NodeId Node, Exception Cause) : NodeEvent(Node), IStoredEvent<NodeFailed>
{
    /// <inheritdoc/>
    public static byte Number => 18;

    /// <inheritdoc/>
    public override string Text => $"stops: {Cause.Message}";

    /// <inheritdoc/>
    public static NodeFailed Read(NodeId node, ref EventReader fields) => new(node, new InvariantException(fields.Text()));

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Text(Cause.Message);
}
