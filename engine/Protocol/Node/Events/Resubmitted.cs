using Aurigraph.Node.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>The transactions that clients submit next were submitted before. They replace the first attempt, so they add no load.</summary>
/// <param name="Node">The node that gets them.</param>
/// <param name="Group">The transactions.</param>
public sealed record Resubmitted(NodeId Node, TransactionGroup Group) : NodeEvent(Node), IStoredEvent<Resubmitted>
{
    /// <inheritdoc/>
    public static byte Number => 31;

    /// <inheritdoc/>
    public override string Text => $"is sent {EventText.Transactions(Group.Count)} again";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Resubmitted Read(NodeId node, ref EventReader fields) => new(node, new TransactionGroup(fields.Times()));

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Longs(Group.Scheduled);
}
