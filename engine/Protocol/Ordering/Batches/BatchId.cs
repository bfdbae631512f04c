using Aurigraph.Units;

namespace Aurigraph.Ordering.Batches;

/// <summary>Identifies a batch: its origin, the origin's incarnation (increased durably at each start), and the sequence number within it,
/// from 1.</summary>
public readonly record struct BatchId(NodeId Origin, long Incarnation, long Sequence)
{
    /// <summary>Whether this batch comes after another one of the same origin.</summary>
    public bool IsAfter(BatchId other) => Incarnation == other.Incarnation ? Sequence > other.Sequence : Incarnation > other.Incarnation;

    /// <summary>The same in every process. Consecutive batches get consecutive hash codes, so they are close together in hash tables and
    /// CPU caches.</summary>
    public override int GetHashCode() => unchecked((int)((Origin.Key * 0x9E3779B1L) + (Incarnation * 0x85EBCA77L) + Sequence));

    /// <inheritdoc/>
    public override string ToString() => $"{Origin}/{Incarnation}/{Sequence}";
}
