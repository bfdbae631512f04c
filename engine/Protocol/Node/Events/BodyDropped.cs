using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator dropped a body.</summary>
/// <param name="Node">The node.</param>
/// <param name="Batch">The batch.</param>
public sealed record BodyDropped(NodeId Node, BatchId Batch) : NodeEvent(Node), IStoredEvent<BodyDropped>
{
    /// <inheritdoc/>
    public static byte Number => 20;

    /// <inheritdoc/>
    public override string Text => $"drops the body of {Batch}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static BodyDropped Read(NodeId node, ref EventReader fields) => new(node, fields.Id());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Id(Batch);
}
