using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.Archives;

/// <summary>The durable spans of an archive, in the order of their first indexes. They overlap where a node archived entries again after
/// a restart. Thread-safe.</summary>
internal sealed class ArchiveExtent
{
    private readonly Lock _lock = new();
    private readonly SortedList<(long First, int Log, long Segment, long Offset), ArchiveSpan> _spans = [];

    /// <summary>The highest index; 0 if there is none.</summary>
    public long LastIndex => LastUpTo(long.MaxValue)?.Last ?? 0;

    /// <summary>Adds a span, or replaces a shorter one that begins at the same record.</summary>
    public void Put(ArchiveSpan span)
    {
        lock (_lock)
            _spans[(span.First, span.Log, span.Segment, span.Offset)] = span;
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
            foreach (ArchiveSpan span in _spans.Values)
                search.Add(span);
        }
        search.Add(end);
        return search.Gaps;
    }
}
