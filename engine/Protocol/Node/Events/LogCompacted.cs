using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator replaced the beginning of its log with a snapshot of its own state.</summary>
/// <param name="Node">The node.</param>
/// <param name="UpTo">The last entry removed.</param>
public sealed record LogCompacted(NodeId Node, LogIndex UpTo) : NodeEvent(Node), IStoredEvent<LogCompacted>
{
    /// <inheritdoc/>
    public static byte Number => 13;

    /// <inheritdoc/>
    public override string Text => $"compacts its log up to {UpTo}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static LogCompacted Read(NodeId node, ref EventReader fields) => new(node, fields.Index());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(UpTo.Value);
}
