using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node applied the transfers of an entry. Raised before <see cref="Applied"/>, and only where accounts are kept.</summary>
/// <param name="Node">The node.</param>
/// <param name="Index">The entry.</param>
/// <param name="BalancesHash">The hash of all balances afterwards.</param>
public sealed record BalancesChanged(NodeId Node, LogIndex Index, ulong BalancesHash) : NodeEvent(Node), IStoredEvent<BalancesChanged>
{
    /// <inheritdoc/>
    public static byte Number => 24;

    /// <inheritdoc/>
    public override string Text => $"has balances {BalancesHash:x16} after entry {Index}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static BalancesChanged Read(NodeId node, ref EventReader fields) => new(node, fields.Index(), (ulong)fields.Long());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Index.Value).Long((long)BalancesHash);
}
