using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.Archives;

/// <summary>The durable spans of an archive, in the order of their first indexes. They overlap where a node archived entries again after
/// a restart. Thread-safe.</summary>
/// <param name="start">Where the archive begins; null if it has deleted nothing.</param>
internal sealed class ArchiveExtent(ArchiveStart? start)
{
    private readonly Lock _lock = new();
    private readonly SortedList<(long First, int Log, long Segment, long Offset), ArchiveSpan> _spans = [];
    private volatile ArchiveStart? _start = start;

    /// <summary>The last index that the retention has deleted; 0 if there is none.</summary>
    public long Expired => _start?.Index ?? 0;

    /// <summary>The highest index; 0 if there is none.</summary>
    public long LastIndex => LastUpTo(long.MaxValue)?.Last ?? 0;

    /// <summary>Adds a span, or replaces a shorter one that begins at the same record.</summary>
    public void Put(ArchiveSpan span)
    {
        lock (_lock)
            _spans[(span.First, span.Log, span.Segment, span.Offset)] = span;
    }

    /// <summary>The span with the highest index in each of the oldest segments of a log, oldest first.</summary>
    public IReadOnlyList<ArchiveSpan> SegmentEnds(int log, int count)
    {
        lock (_lock)
        {
            IEnumerable<ArchiveSpan> own = _spans.Values.Where(s => s.Log == log);
            long last = own.Select(s => s.Segment).Distinct().Order().Take(count).LastOrDefault();
            return [.. own.Where(s => s.Segment <= last).OrderBy(s => (s.Segment, -s.Last)).DistinctBy(s => s.Segment)];
        }
    }

    /// <summary>Moves the start, and hides the spans that end before it from readers.</summary>
    public void BeginAfter(ArchiveStart later)
    {
        lock (_lock)
        {
            _start = later;
            for (int i = _spans.Count - 1; i >= 0; i--)
            {
                if (_spans.GetValueAtIndex(i).Last <= later.Index)
                    _spans.RemoveAt(i);
            }
        }
    }

    /// <summary>The span with the lowest index above this one; null if there is none.</summary>
    public ArchiveSpan? FirstBeyond(long index)
    {
        lock (_lock)
            return _spans.Values.FirstOrDefault(s => s.Last > index);
    }

    /// <summary>The span with the highest index up to this one; null if there is none.</summary>
    public ArchiveSpan? LastUpTo(long index)
    {
        lock (_lock)
            return _spans.Values.Where(s => s.First <= index).MaxBy(s => s.Last);
    }

    /// <summary>The gaps, lowest first.</summary>
    /// <param name="state">A state that the node has reached, which shows what is missing at the end.</param>
    public IReadOnlyList<ArchiveGap> Gaps(LedgerState state)
    {
        var search = new GapSearch();
        var end = ArchiveSpan.Following(state);
        lock (_lock)
        {
            if (_start is { } deleted)
                search.Add(new ArchiveSpan(0, 0, 0, First: 1, Before: null) { Last = deleted.Index, After = deleted.Hash });
            foreach (ArchiveSpan span in _spans.Values)
                search.Add(span);
        }
        search.Add(end);
        return search.Gaps;
    }
}
