using Aurigraph.Ordering.Members;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>What a validator may do in its cluster changed.</summary>
/// <param name="Node">The node.</param>
/// <param name="Status">What it may do now.</param>
public sealed record MembershipStatusChanged(NodeId Node, MembershipStatus Status) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => Status.Obstacle ?? "is a voter";
}
