using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node crashed or was stopped. Raised by the world that runs it.</summary>
/// <param name="Node">The node.</param>
public sealed record NodeDied(NodeId Node) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => "is down";
}
