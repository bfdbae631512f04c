using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node found damage on its disk and did not start. Raised by the world that runs it.</summary>
/// <param name="Node">The node.</param>
/// <param name="Cause">The damage, and how to repair it.</param>
public sealed record StartRefused(NodeId Node, string Cause) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => $"does not start: {Cause}";
}
