using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator's view of the leader changed.</summary>
/// <param name="Node">The node.</param>
/// <param name="Term">Its term.</param>
/// <param name="Leader">The leader of the term; none if unknown.</param>
public sealed record LeaderChanged(NodeId Node, Term Term, NodeId Leader) : NodeEvent(Node), IStoredEvent<LeaderChanged>
{
    /// <inheritdoc/>
    public static byte Number => 7;

    /// <inheritdoc/>
    public override string Text => Leader == Node ? $"leads in term {Term}"
        : Leader.IsNone ? $"knows no leader in term {Term}" : $"follows {Leader} in term {Term}";

    /// <inheritdoc/>
    public static LeaderChanged Read(NodeId node, ref EventReader fields) => new(node, fields.Term(), fields.Node());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Term.Value).Int(Leader.Key);
}
