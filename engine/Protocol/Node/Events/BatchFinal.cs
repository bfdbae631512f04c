using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A business node learned that its batch is committed and applied.</summary>
/// <param name="Node">The node.</param>
/// <param name="Batch">The batch. Read from a journal, it has only its number and reference.</param>
/// <param name="Stamp">When the leader held and committed it.</param>
public sealed record BatchFinal(NodeId Node, OriginBatch Batch, FinalityStamp Stamp) : NodeEvent(Node), IStoredEvent<BatchFinal>
{
    /// <inheritdoc/>
    public static byte Number => 6;

    /// <inheritdoc/>
    public override string Text => $"learns that batch {Batch.Reference!.Id} is final";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static BatchFinal Read(NodeId node, ref EventReader fields) =>
        new(node, fields.KnownBatch(), new FinalityStamp(fields.Time(), fields.Time()));

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.KnownBatch(Batch).Time(Stamp.Held).Time(Stamp.Committed);
}
