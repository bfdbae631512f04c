using Aurigraph.Node.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>Clients submitted transactions to a node, which need not be up.</summary>
/// <param name="Node">The node.</param>
/// <param name="Group">The transactions.</param>
public sealed record Submitted(NodeId Node, TransactionGroup Group) : NodeEvent(Node), IStoredEvent<Submitted>
{
    /// <inheritdoc/>
    public static byte Number => 22;

    /// <inheritdoc/>
    public override string Text => $"receives {EventText.Transactions(Group.Count)} from clients";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Submitted Read(NodeId node, ref EventReader fields) => new(node, new TransactionGroup(fields.Times()));

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Longs(Group.Scheduled);
}
