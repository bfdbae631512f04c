using System.Runtime.InteropServices;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Tracks which bodies are durable on a node. For each origin and incarnation it keeps a mark, up to which all are durable, and
/// the few sequences beyond it. Its size does not grow with the log. Pure.</summary>
internal sealed class DurableSequences
{
    // The mark of the latest incarnation seen of each origin, and those of earlier ones.
    private readonly NodeMap<(long Incarnation, long Mark)> _marks = new();
    private readonly Dictionary<(NodeId Origin, long Incarnation), long> _otherMarks = [];
    private readonly HashSet<BatchId> _beyond = [];

    /// <summary>Whether a body is durable here.</summary>
    public bool Contains(BatchId id)
    {
        (long incarnation, long mark) = _marks[id.Origin];
        if (incarnation != id.Incarnation)
            _otherMarks.TryGetValue((id.Origin, id.Incarnation), out mark);
        return id.Sequence <= mark || (_beyond.Count > 0 && _beyond.Contains(id));
    }

    /// <summary>Records that a body is durable.</summary>
    public void Add(BatchId id)
    {
        ref long mark = ref MarkOf(id);
        if (id.Sequence > mark + 1)
            _beyond.Add(id);
        if (id.Sequence != mark + 1)
            return;
        do
            mark++;
        while (_beyond.Count > 0 && _beyond.Remove(id with { Sequence = mark + 1 }));
    }

    /// <summary>Records that a body without a reference was dropped.</summary>
    public void Remove(BatchId id)
    {
        ref long mark = ref MarkOf(id);
        for (; mark >= Math.Max(1, id.Sequence); mark--)
            _beyond.Add(id with { Sequence = mark });
        _beyond.Remove(id);
    }

    private ref long MarkOf(BatchId id)
    {
        ref (long Incarnation, long Mark) latest = ref _marks.At(id.Origin);
        if (id.Incarnation > latest.Incarnation)
        {
            if (latest.Mark > 0)
                _otherMarks[(id.Origin, latest.Incarnation)] = latest.Mark;
            latest = (id.Incarnation, 0);
        }
        if (latest.Incarnation == id.Incarnation)
            return ref latest.Mark;
        return ref CollectionsMarshal.GetValueRefOrAddDefault(_otherMarks, (id.Origin, id.Incarnation), out _);
    }
}
