using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node applied an entry.</summary>
/// <param name="Node">The node.</param>
/// <param name="Index">The entry.</param>
/// <param name="Reference">The batch that it orders; null if it orders none.</param>
/// <param name="IsSkipped">Whether the entry left the state unchanged.</param>
/// <param name="StateHash">The hash of the state afterwards.</param>
public sealed record Applied(NodeId Node, LogIndex Index, BatchReference? Reference, bool IsSkipped, ulong StateHash)
    : NodeEvent(Node), IStoredEvent<Applied>
{
    /// <inheritdoc/>
    public static byte Number => 17;

    /// <inheritdoc/>
    public override string Text =>
        $"{(IsSkipped ? "skips" : "applies")} entry {Index}{(Reference is null ? "" : $", batch {Reference.Id}")}, state {StateHash:x16}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Applied Read(NodeId node, ref EventReader fields) => ReadFields(node, ref fields);

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Index.Value).Flag(IsSkipped).Long((long)StateHash).ReferenceOrNone(Reference);

    private static Applied ReadFields(NodeId node, ref EventReader fields)
    {
        (LogIndex index, bool isSkipped, long hash) = (fields.Index(), fields.Flag(), fields.Long());
        return new Applied(node, index, fields.ReferenceOrNone(), isSkipped, (ulong)hash);
    }
}
