using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator begins to send its state to a node that needs entries from before the beginning of its log.</summary>
/// <param name="Node">The validator.</param>
/// <param name="To">The receiver.</param>
/// <param name="UpTo">The last applied entry of the state.</param>
/// <param name="Bytes">Size of the state.</param>
public sealed record SnapshotSent(NodeId Node, NodeId To, LogIndex UpTo, long Bytes)
    : NodeEvent(Node), IStoredEvent<SnapshotSent>
{
    /// <inheritdoc/>
    public static byte Number => 30;

    /// <inheritdoc/>
    public override string Text => $"sends {To} a snapshot up to {UpTo}, {NumberFormat.Bytes(Bytes)}";

    /// <inheritdoc/>
    public static SnapshotSent Read(NodeId node, ref EventReader fields) => new(node, fields.Node(), fields.Index(), fields.Long());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Int(To.Key).Long(UpTo.Value).Long(Bytes);
}
