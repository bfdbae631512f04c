using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Checks that a validator's log holds an entry only while the body of its batch is durable on that
/// validator, until the batch is applied.</summary>
/// <remarks>Remembers the bodies of batches that are not applied yet.</remarks>
internal sealed class BodyBeforeEntry
{
    private readonly OriginTable<DurableBodies> _bodies = new();

    /// <summary>Notes that a body is on a validator's disk.</summary>
    public void Durable(NodeId node, NodeId origin, long incarnation, long sequence, ulong content)
    {
        DurableBodies bodies = Of(node, origin);
        if (!bodies.IsPast(incarnation, sequence))
            bodies.Durable[new(incarnation, sequence)] = content;
    }

    /// <summary>Notes that a validator dropped a body.</summary>
    public void Dropped(NodeId node, NodeId origin, long incarnation, long sequence) =>
        Of(node, origin).Durable.Remove(new(incarnation, sequence));

    /// <summary>Notes that a validator's disk was emptied.</summary>
    public void DiskWiped(NodeId node) => _bodies.Forget(node);

    /// <summary>Checks an entry that references a batch and entered a validator's log. Returns the violation, if any.</summary>
    public string? Appended(NodeId node, Term term, LogIndex index, NodeId origin, long incarnation, long sequence, ulong content)
    {
        DurableBodies bodies = Of(node, origin);
        if (bodies.IsPast(incarnation, sequence))
            return null;
        if (!bodies.Durable.TryGetValue(new(incarnation, sequence), out ulong held))
        {
            return $"body before entry: {node} has entry {index} of term {term} in its log " +
                $"without a durable body of batch {origin}/{incarnation}/{sequence}";
        }
        return held == content
            ? null
            : $"body before entry: {node} has entry {index} of term {term} in its log, " +
                $"but its body of batch {origin}/{incarnation}/{sequence} has other content";
    }

    /// <summary>Checks a batch that a validator applied. Returns the violation, if any.</summary>
    public string? Applied(NodeId node, LogIndex index, NodeId origin, long incarnation, long sequence) =>
        Of(node, origin).Pass(incarnation, sequence)
            ? null
            : $"body before entry: {node} applied entry {index} without a durable body of batch {origin}/{incarnation}/{sequence}";

    /// <summary>Notes that a validator's state comes from a snapshot that includes an origin's batches up to this
    /// one. It needs no bodies of them.</summary>
    public void CoveredBySnapshot(NodeId node, NodeId origin, long incarnation, long sequence) =>
        Of(node, origin).Pass(incarnation, sequence);

    private DurableBodies Of(NodeId node, NodeId origin) => _bodies.At(node, origin) ??= new DurableBodies();

    private readonly record struct Batch(long Incarnation, long Sequence);

    // The bodies of one origin on one validator.
    private sealed class DurableBodies
    {
        // The last batch applied. Durable holds only later ones.
        private (long Incarnation, long Sequence) _applied;

        /// <summary>The content of each durable body, by batch.</summary>
        public Dictionary<Batch, ulong> Durable { get; } = [];

        /// <summary>Whether the validator has applied the batch, before or after a restart.</summary>
        public bool IsPast(long incarnation, long sequence) => (incarnation, sequence).CompareTo(_applied) <= 0;

        /// <summary>Notes that a batch is applied. Returns whether its body was here, or was no longer needed.</summary>
        public bool Pass(long incarnation, long sequence)
        {
            if (IsPast(incarnation, sequence))
                return true;
            bool follows = incarnation == _applied.Incarnation && sequence == _applied.Sequence + 1;
            _applied = (incarnation, sequence);
            bool held = Durable.Remove(new(incarnation, sequence));
            if (follows)
                return held;
            foreach (Batch past in Durable.Keys.Where(b => IsPast(b.Incarnation, b.Sequence)).ToArray())
                Durable.Remove(past);
            return held;
        }
    }
}
