using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering;

/// <summary>How far a validator has applied its log: the last index, and the last batch of each origin.</summary>
internal sealed class AppliedBatches
{
    private readonly NodeMap<BatchId> _marks = new();

    /// <summary>The last applied index.</summary>
    public LogIndex Index { get; private set; }

    /// <summary>The last applied batch of each origin.</summary>
    public IEnumerable<BatchId> Marks => _marks;

    /// <summary>Whether a batch is applied.</summary>
    public bool Contains(BatchId id) => _marks[id.Origin].Incarnation == id.Incarnation && IsPast(id);

    /// <summary>Whether no later entry can apply a batch: it is applied, or a later batch of its origin is.</summary>
    public bool IsPast(BatchId id) => _marks[id.Origin] is { Origin.IsNone: false } mark && !id.IsAfter(mark);

    /// <summary>Continues from a stored state.</summary>
    public void Restore(LogIndex index, IEnumerable<BatchId> marks)
    {
        Index = index;
        foreach (BatchId mark in marks)
            _marks.At(mark.Origin) = mark;
    }

    /// <summary>Records that the next entry was applied. One that repeats an earlier batch changes only the index.</summary>
    public void Advance(LogEntry entry)
    {
        Index = entry.Index;
        if (entry.Payload is BatchPayload { Reference.Id: var id } && !IsPast(id))
            _marks.At(id.Origin) = id;
    }
}
