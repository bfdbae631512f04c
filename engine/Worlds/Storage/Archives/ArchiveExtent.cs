using Aurigraph.Node.Archives;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>The durable spans of an archive, in the order of their first indexes. They overlap where a node archived entries again after
/// a restart. Thread-safe.</summary>
/// <param name="start">Where the archive begins; null if it has deleted nothing.</param>
internal sealed class ArchiveExtent(ArchiveStart? start)
{
    private readonly Lock _lock = new();

    [KeptAtRest(50)]
    private readonly SortedList<(long First, int Log, long Segment, long Offset), ArchiveSpan> _spans = [];

    // The span of each log that was put last, and so may grow.
    [KeptAtRest(2)]
    private readonly Dictionary<int, ArchiveSpan> _latest = [];

    private volatile ArchiveStart? _start = start;

    /// <summary>The last index that the retention has deleted; 0 if there is none.</summary>
    public long Expired => _start?.Index ?? 0;

    /// <summary>The highest index; 0 if there is none.</summary>
    public long LastIndex => LastUpTo(long.MaxValue)?.Last ?? 0;

    /// <summary>Adds the next span of a log, as part of the one before it if it continues that.</summary>
    public void Put(ArchiveSpan span)
    {
        lock (_lock)
        {
            ArchiveSpan joined = _latest.GetValueOrDefault(span.Log)?.JoinedWith(span) ?? span;
            _spans[KeyOf(joined)] = _latest[span.Log] = joined;
        }
    }

    /// <summary>Adds a span of a catalog. It is joined to none, since records that no span has may lie before it.</summary>
    public void Restore(ArchiveSpan span)
    {
        lock (_lock)
            _spans[KeyOf(span)] = _latest[span.Log] = span;
    }

    /// <summary>Replaces a span by a part of it, or by nothing.</summary>
    public void Replace(ArchiveSpan span, ArchiveSpan? part)
    {
        lock (_lock)
        {
            _spans.Remove(KeyOf(span));
            // After the loss of the newest segment, a start reads the one before it although the catalog describes it. So another span
            // may begin with the same record, and may have grown since.
            if (part is not null && _spans.GetValueOrDefault(KeyOf(part)) is { } longer && longer.Last > part.Last)
                part = longer;
            if (part is not null)
                _spans[KeyOf(part)] = part;
            if (_latest.GetValueOrDefault(span.Log) != span)
                return;
            if (part is null)
                _latest.Remove(span.Log);
            else
                _latest[span.Log] = part;
        }
    }

    /// <summary>The spans of a log, in the order of their records.</summary>
    public IReadOnlyList<ArchiveSpan> SpansOf(int log)
    {
        lock (_lock)
            return [.. _spans.Values.Where(s => s.Log == log).OrderBy(s => s.Place)];
    }

    /// <summary>Moves the start, and hides the spans that end before it from readers.</summary>
    public void BeginAfter(ArchiveStart later)
    {
        lock (_lock)
        {
            _start = later;
            foreach (ArchiveSpan span in _spans.Values.Where(s => s.Last <= later.Index).ToArray())
                Replace(span, null);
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

    private static (long, int, long, long) KeyOf(ArchiveSpan span) => (span.First, span.Log, span.Segment, span.Offset);
}
