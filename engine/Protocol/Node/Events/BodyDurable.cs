using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A body is on a validator's disk.</summary>
/// <param name="Node">The node.</param>
/// <param name="Reference">The batch.</param>
public sealed record BodyDurable(NodeId Node, BatchReference Reference) : NodeEvent(Node), IStoredEvent<BodyDurable>
{
    /// <inheritdoc/>
    public static byte Number => 19;

    /// <inheritdoc/>
    public override string Text => $"has the body of {Reference.Id} on disk";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static BodyDurable Read(NodeId node, ref EventReader fields) => new(node, fields.Reference());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Reference(Reference);
}
