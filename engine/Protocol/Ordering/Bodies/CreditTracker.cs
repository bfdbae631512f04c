using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Collects the credits that a validator owes business nodes for bodies it no longer holds. Credits are cumulative: the validator
/// sends them at once when a quarter of the window is free again, otherwise after a delay. Pure.</summary>
internal sealed class CreditTracker
{
    private readonly NodeMap<(BatchId Last, long Bytes)> _owed = new();
    private readonly long _window;

    public CreditTracker(IReadOnlyList<NodeId> origins, ByteCount window)
    {
        _window = window.Bytes;
        foreach (NodeId origin in origins)
            _owed.At(origin).Last = new BatchId(origin, 0, 0);
    }

    /// <summary>Records that a body left memory. Returns whether to send its origin the credit now.</summary>
    public bool Add(BatchReference reference)
    {
        if (_owed[reference.Id.Origin].Last.Origin.IsNone)
            return false;
        ref (BatchId Last, long Bytes) owed = ref _owed.At(reference.Id.Origin);
        owed.Bytes += reference.Bytes;
        if (reference.Id.IsAfter(owed.Last))
            owed.Last = reference.Id;
        return owed.Bytes * 4 >= _window;
    }

    /// <summary>Records that the state covers a batch and all earlier ones of its origin, although this incarnation did not apply them.
    /// Returns whether that raised the origin's credit.</summary>
    public bool Cover(BatchId last)
    {
        if (_owed[last.Origin].Last.Origin.IsNone || !last.IsAfter(_owed[last.Origin].Last))
            return false;
        _owed.At(last.Origin) = (last, 0);
        return true;
    }

    /// <summary>Returns the credit to send to an origin and marks it as sent; null when nothing is owed.</summary>
    public BatchId? Take(NodeId origin)
    {
        ref (BatchId Last, long Bytes) owed = ref _owed.At(origin);
        if (owed.Bytes == 0)
            return null;
        owed.Bytes = 0;
        return owed.Last;
    }

    /// <summary>The latest credit of an origin, sent or not, to repeat in case it was lost; null when there was none yet.</summary>
    public BatchId? Latest(NodeId origin) => _owed[origin].Last is { Sequence: > 0 } last ? last : null;
}
