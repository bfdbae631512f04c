using Aurigraph.Node.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>The transactions that clients submit next are retries. They add to the load, but their finality counts from the first
/// attempt.</summary>
/// <param name="Node">The node of their clients.</param>
/// <param name="Group">The transactions, with the due times of their first attempt.</param>
/// <param name="Delay">How much later this attempt is due; not negative.</param>
/// <param name="HasTimedOut">Whether the last attempt is still without an answer. Otherwise it was rejected.</param>
public sealed record Retried(NodeId Node, TransactionGroup Group, Duration Delay, bool HasTimedOut) : NodeEvent(Node), IStoredEvent<Retried>
{
    /// <inheritdoc/>
    public static byte Number => 32;

    /// <inheritdoc/>
    public override string Text => $"has clients that retry {EventText.Transactions(Group.Count)}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Retried Read(NodeId node, ref EventReader fields) =>
        new(node, new TransactionGroup(fields.Times()), new Duration(fields.Long()), fields.Flag());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Longs(Group.Scheduled).Long(Delay.Nanoseconds).Flag(HasTimedOut);
}
