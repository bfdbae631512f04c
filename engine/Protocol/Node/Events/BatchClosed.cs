using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A business node closed a batch.</summary>
/// <param name="Node">The node.</param>
/// <param name="Batch">The batch.</param>
/// <param name="Cause">Which limit closed it.</param>
public sealed record BatchClosed(NodeId Node, OriginBatch Batch, BatchCloseReason Cause) : NodeEvent(Node), IStoredEvent<BatchClosed>
{
    /// <inheritdoc/>
    public static byte Number => 3;

    /// <inheritdoc/>
    public override string Text => $"closes a batch of {EventText.Transactions(Batch.Count)} {Cause switch
    {
        BatchCloseReason.Transactions => "at its largest number",
        BatchCloseReason.Bytes => "at its largest size",
        BatchCloseReason.Delay => "at its largest age",
        _ => "with all that wait",
    }}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static BatchClosed Read(NodeId node, ref EventReader fields) => new(node, fields.NewBatch(), (BatchCloseReason)fields.Byte());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.NewBatch(Batch).Byte((byte)Cause);
}
