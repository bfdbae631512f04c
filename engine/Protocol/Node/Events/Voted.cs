using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator granted its vote, durably.</summary>
/// <param name="Node">The node.</param>
/// <param name="DiskGeneration">Its disk generation.</param>
/// <param name="Term">The term.</param>
/// <param name="Candidate">The candidate.</param>
public sealed record Voted(NodeId Node, long DiskGeneration, Term Term, NodeId Candidate) : NodeEvent(Node), IStoredEvent<Voted>
{
    /// <inheritdoc/>
    public static byte Number => 27;

    /// <inheritdoc/>
    public override string Text => $"votes for {Candidate} in term {Term}";

    /// <inheritdoc/>
    public static Voted Read(NodeId node, ref EventReader fields) => new(node, fields.Long(), fields.Term(), fields.Node());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(DiskGeneration).Long(Term.Value).Int(Candidate.Key);
}
