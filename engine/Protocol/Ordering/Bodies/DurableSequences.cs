using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Tracks which bodies are durable on a node, as runs of consecutive sequences for each origin and incarnation. A run may begin
/// anywhere, because a node that starts from a checkpoint or a snapshot never sees the earlier bodies. So its size does not grow with the
/// log. Pure.</summary>
internal sealed class DurableSequences
{
    // The latest incarnation seen of each origin, so that the usual case needs no hashing.
    private readonly NodeMap<(long Incarnation, Runs? Runs)> _latest = new();

    [KeptAtRest]
    private readonly Dictionary<(NodeId Origin, long Incarnation), Runs> _all = [];

    /// <summary>How many runs it keeps.</summary>
    internal int RunCount => _all.Values.Sum(runs => runs.Count);

    /// <summary>Whether a body is durable here.</summary>
    public bool Contains(BatchId id) => Find(id)?.Contains(id.Sequence) == true;

    /// <summary>Records that a body is durable.</summary>
    public void Add(BatchId id)
    {
        Runs runs = Find(id) ?? (_all[(id.Origin, id.Incarnation)] = new Runs());
        runs.Add(id.Sequence);
        if (id.Incarnation >= _latest[id.Origin].Incarnation)
            _latest.At(id.Origin) = (id.Incarnation, runs);
    }

    /// <summary>Records that a body without a reference was dropped.</summary>
    public void Remove(BatchId id) => Find(id)?.Remove(id.Sequence);

    private Runs? Find(BatchId id) => _latest[id.Origin] is (var incarnation, { } runs) && incarnation == id.Incarnation
        ? runs : _all.GetValueOrDefault((id.Origin, id.Incarnation));

    private sealed class Runs
    {
        // Ascending, and with a gap between any two. Only snapshots and dropped bodies leave gaps.
        [KeptAtRest(50)]
        private readonly List<(long First, long Last)> _runs = [];

        public int Count => _runs.Count;

        public bool Contains(long sequence) => PlaceOf(sequence) is >= 0 and int place && sequence <= _runs[place].Last;

        public void Add(long sequence)
        {
            int place = PlaceOf(sequence);
            if (place < 0 || _runs[place].Last < sequence - 1)
                _runs.Insert(++place, (sequence, sequence));
            else
                _runs[place] = (_runs[place].First, Math.Max(_runs[place].Last, sequence));
            if (place + 1 == _runs.Count || _runs[place + 1].First > sequence + 1)
                return;
            _runs[place] = (_runs[place].First, _runs[place + 1].Last);
            _runs.RemoveAt(place + 1);
        }

        public void Remove(long sequence)
        {
            if (!Contains(sequence))
                return;
            int place = PlaceOf(sequence);
            (long first, long last) = _runs[place];
            _runs.RemoveAt(place);
            if (sequence < last)
                _runs.Insert(place, (sequence + 1, last));
            if (first < sequence)
                _runs.Insert(place, (first, sequence - 1));
        }

        /// <summary>The last run that begins at or before a sequence; -1 if none does. Nearly all questions concern the newest.</summary>
        private int PlaceOf(long sequence)
        {
            int place = _runs.Count - 1;
            while (place >= 0 && _runs[place].First > sequence)
                place--;
            return place;
        }
    }
}
