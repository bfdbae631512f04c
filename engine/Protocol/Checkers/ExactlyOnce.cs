using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Checks that a node applies each batch once, and the batches of each origin in order without gaps.</summary>
internal sealed class ExactlyOnce
{
    // The last batch that each node applied of each origin.
    private readonly OriginTable<(long Incarnation, long Sequence)> _marks = new();

    /// <summary>Checks a batch that a node applied. Returns the violation, if any.</summary>
    public string? Applied(NodeId node, NodeId origin, long incarnation, long sequence)
    {
        ref (long Incarnation, long Sequence) kept = ref _marks.At(node, origin);
        (long Incarnation, long Sequence) mark = kept;
        kept = (incarnation, sequence);
        if (incarnation < mark.Incarnation || (incarnation == mark.Incarnation && sequence <= mark.Sequence))
            return $"applied exactly once: {node} applied batch {origin}/{incarnation}/{sequence} after {mark.Incarnation}/{mark.Sequence}";
        long expected = incarnation == mark.Incarnation ? mark.Sequence + 1 : 1;
        return sequence == expected
            ? null
            : $"origin order: {node} applied batch {origin}/{incarnation}/{sequence} where sequence {expected} was due";
    }

    /// <summary>Checks an entry that an observer applied. Returns the violation, if any. Observers need no marks: one that applies each
    /// index once and reaches the chained state hash of the validators has applied the same origins and sequence numbers.</summary>
    public static string? Followed(ObservedNode observer, LogIndex index) =>
        index == observer.Applied.Next ? null : $"applied exactly once: {observer} applied entry {index} after entry {observer.Applied}";

    /// <summary>Notes that a node restarts from a checkpoint.</summary>
    /// <param name="node">The node.</param>
    /// <param name="marks">The last batch of each origin in the checkpoint.</param>
    public void Restarted(NodeId node, IEnumerable<(NodeId Origin, long Incarnation, long Sequence)> marks)
    {
        _marks.Forget(node);
        foreach ((NodeId origin, long incarnation, long sequence) in marks)
            _marks.At(node, origin) = (incarnation, sequence);
    }

    /// <summary>Checks the snapshot that replaces a node's state. If it ends before a batch that the node has applied, the node would apply
    /// that batch again. Returns the violation, if any.</summary>
    /// <param name="node">The node.</param>
    /// <param name="marks">The last batch of each origin in the snapshot.</param>
    public string? Restored(NodeId node, IEnumerable<(NodeId Origin, long Incarnation, long Sequence)> marks)
    {
        (NodeId Origin, long Incarnation, long Sequence)[] held = [.. marks];
        string? broken = null;
        foreach (NodeId origin in _marks.Origins)
        {
            (_, long incarnation, long sequence) = held.FirstOrDefault(m => m.Origin == origin);
            (long Incarnation, long Sequence) applied = _marks.At(node, origin);
            if ((incarnation, sequence).CompareTo(applied) < 0)
            {
                broken ??= $"applied exactly once: {node} restored a snapshot that ends with batch " +
                    $"{origin}/{incarnation}/{sequence}, but had already applied {applied.Incarnation}/{applied.Sequence}";
            }
        }
        Restarted(node, held);
        return broken;
    }
}
