using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Checks that a validator's disk holds an entry only while the body of its batch is durable on that
/// validator, until the batch is applied.</summary>
/// <remarks>Remembers the bodies of batches that are not applied yet.</remarks>
internal sealed class BodyBeforeEntry
{
    // The last batch that each validator applied of each origin, before or after a restart.
    private readonly OriginTable<(long Incarnation, long Sequence)> _applied = new();

    // The validators that hold a body and have not applied it. They use it at about the same time, so they share one row.
    private readonly Dictionary<Batch, Holders> _bodies = [];
    private int _validators;

    /// <summary>Notes that a body is on a validator's disk.</summary>
    public void Durable(NodeId node, NodeId origin, long incarnation, long sequence, ulong content)
    {
        var batch = new Batch(origin, incarnation, sequence);
        if (node.Role != NodeRole.Validator || batch.IsWithin(_applied.At(node, origin)))
            return;
        _validators = Math.Max(_validators, node.Number);
        ref Holders holders = ref CollectionsMarshal.GetValueRefOrAddDefault(_bodies, batch, out _);
        if (holders.Content is null || holders.Content.Length < node.Number)
            Array.Resize(ref holders.Content, _validators);
        holders.Count += holders.Of(node) is null ? 1 : 0;
        holders.Content[node.Number - 1] = content;
    }

    /// <summary>Notes that a validator dropped a body.</summary>
    public void Dropped(NodeId node, NodeId origin, long incarnation, long sequence) => Remove(node, new(origin, incarnation, sequence));

    /// <summary>Notes that a validator's disk was emptied.</summary>
    public void DiskWiped(NodeId node)
    {
        _applied.Forget(node);
        foreach (Batch batch in _bodies.Keys.ToArray())
            Remove(node, batch);
    }

    /// <summary>Checks an entry that references a batch and became durable on a validator. Returns the violation, if any.</summary>
    public string? Appended(NodeId node, Term term, LogIndex index, NodeId origin, long incarnation, long sequence, ulong content)
    {
        var batch = new Batch(origin, incarnation, sequence);
        _bodies.TryGetValue(batch, out Holders holders);
        if (holders.Of(node) == content || batch.IsWithin(_applied.At(node, origin)))
            return null;
        return $"body before entry: {node} has entry {index} of term {term} in its log" + (holders.Of(node) is null
            ? $" without a durable body of batch {batch}"
            : $", but its body of batch {batch} has other content");
    }

    /// <summary>Checks a batch that a validator applied. Returns the violation, if any.</summary>
    public string? Applied(NodeId node, LogIndex index, NodeId origin, long incarnation, long sequence) =>
        Pass(node, new(origin, incarnation, sequence))
            ? null
            : $"body before entry: {node} applied entry {index} without a durable body of batch {origin}/{incarnation}/{sequence}";

    /// <summary>Notes that a validator's state comes from a snapshot that includes an origin's batches up to this
    /// one. It needs no bodies of them.</summary>
    public void CoveredBySnapshot(NodeId node, NodeId origin, long incarnation, long sequence) =>
        Pass(node, new(origin, incarnation, sequence));

    /// <summary>Notes that a batch is applied. Returns whether its body was there, or was no longer needed.</summary>
    private bool Pass(NodeId node, Batch batch)
    {
        ref (long Incarnation, long Sequence) applied = ref _applied.At(node, batch.Origin);
        if (batch.IsWithin(applied))
            return true;
        bool follows = applied == (batch.Incarnation, batch.Sequence - 1) || (batch.Incarnation, batch.Sequence) == (1, 1);
        applied = (batch.Incarnation, batch.Sequence);
        bool wasHeld = Remove(node, batch);
        if (!follows)
            RemoveUpTo(node, batch);
        return wasHeld;
    }

    private void RemoveUpTo(NodeId node, Batch last)
    {
        foreach (Batch past in _bodies.Keys.Where(b => b.Origin == last.Origin && b.IsWithin((last.Incarnation, last.Sequence))).ToArray())
            Remove(node, past);
    }

    private bool Remove(NodeId node, Batch batch)
    {
        ref Holders holders = ref CollectionsMarshal.GetValueRefOrNullRef(_bodies, batch);
        if (Unsafe.IsNullRef(ref holders) || holders.Of(node) is null)
            return false;
        holders.Content![node.Number - 1] = null;
        if (--holders.Count == 0)
            _bodies.Remove(batch);
        return true;
    }

    private readonly record struct Batch(NodeId Origin, long Incarnation, long Sequence)
    {
        public bool IsWithin((long Incarnation, long Sequence) last) =>
            Incarnation == last.Incarnation ? Sequence <= last.Sequence : Incarnation < last.Incarnation;

        public override string ToString() => $"{Origin}/{Incarnation}/{Sequence}";
    }

    private struct Holders
    {
        // By the number of the validator; null where it lacks the body.
        public ulong?[]? Content;
        public int Count;

        public readonly ulong? Of(NodeId node) =>
            node.Role == NodeRole.Validator && node.Number <= Content?.Length ? Content[node.Number - 1] : null;
    }
}
