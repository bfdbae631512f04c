using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>Batches or references began or ceased to wait, because the window or the cap on transactions in flight is full.</summary>
/// <param name="Node">The node.</param>
/// <param name="IsBlocked">Whether some wait.</param>
public sealed record WindowBlocked(NodeId Node, bool IsBlocked) : NodeEvent(Node), IStoredEvent<WindowBlocked>
{
    /// <inheritdoc/>
    public static byte Number => 4;

    /// <inheritdoc/>
    public override string Text => IsBlocked ? "holds batches back: its window is full" : "holds no batches back any more";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static WindowBlocked Read(NodeId node, ref EventReader fields) => new(node, fields.Flag());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Flag(IsBlocked);
}
