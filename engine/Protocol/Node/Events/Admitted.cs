using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node admitted transactions to its mempool.</summary>
/// <param name="Node">The node.</param>
/// <param name="Transactions">How many.</param>
public sealed record Admitted(NodeId Node, long Transactions) : NodeEvent(Node), IStoredEvent<Admitted>
{
    /// <inheritdoc/>
    public static byte Number => 1;

    /// <inheritdoc/>
    public override string Text => $"admits {EventText.Transactions(Transactions)}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Admitted Read(NodeId node, ref EventReader fields) => new(node, fields.Long());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Transactions);
}
