using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node rejected transactions.</summary>
/// <param name="Node">The node.</param>
/// <param name="Reason">Why.</param>
/// <param name="Group">The group that the transactions belong to.</param>
/// <param name="Transactions">How many of the group. They are its last ones.</param>
public sealed record Rejected(NodeId Node, RejectionReason Reason, TransactionGroup Group, int Transactions)
    : NodeEvent(Node), IStoredEvent<Rejected>
{
    /// <inheritdoc/>
    public static byte Number => 2;

    /// <inheritdoc/>
    public override string Text => $"rejects {EventText.Transactions(Transactions)}: {Reason}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Rejected Read(NodeId node, ref EventReader fields) => Due(node, (RejectionReason)fields.Byte(), fields.Int(), fields.Now);

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Byte((byte)Reason).Int(Transactions);

    /// <summary>Journals do not say when rejected transactions were due: nodes reject them at once.</summary>
    public static Rejected Due(NodeId node, RejectionReason reason, int transactions, VirtualTime at)
    {
        long[] due = new long[transactions];
        Array.Fill(due, at.Nanoseconds);
        return new Rejected(node, reason, new TransactionGroup(due), transactions);
    }
}
