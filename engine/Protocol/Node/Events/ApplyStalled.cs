using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node stopped applying entries because its state store can take no more, or it went on.</summary>
/// <param name="Node">The node.</param>
/// <param name="IsStalled">Whether it stands still.</param>
public sealed record ApplyStalled(NodeId Node, bool IsStalled) : NodeEvent(Node), IStoredEvent<ApplyStalled>
{
    /// <inheritdoc/>
    public static byte Number => 5;

    /// <inheritdoc/>
    public override string Text => IsStalled ? "stops applying: its state store can take no more" : "applies again";

    /// <inheritdoc/>
    public static ApplyStalled Read(NodeId node, ref EventReader fields) => new(node, fields.Flag());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Flag(IsStalled);
}
