using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Groups the records of one log of an archive into spans, as they are read or written. Not thread-safe.</summary>
/// <param name="log">The log; see <see cref="ArchiveFolders"/>.</param>
internal sealed class SpanBuilder(int log)
{
    private readonly List<ArchiveSpan> _closed = [];
    private ArchiveSpan? _open;
    private Dictionary<NodeId, (BatchId First, BatchId Last)>? _batches;
    private bool _notesBatches;

    /// <summary>The segment of the last record that was added; 0 if there is none.</summary>
    public long LastSegment { get; private set; }

    /// <summary>The index of the last record, and the hash after it; null if it had no link.</summary>
    public (long Index, ulong? Hash) Reached { get; private set; }

    /// <summary>Goes on after a span whose records are not read again.</summary>
    public void Follow(ArchiveSpan span) => Reached = (span.Last, span.After);

    /// <summary>Adds the next record of the log.</summary>
    public void Add(long segment, long offset, LogEntry entry, HashLink? link)
    {
        long index = entry.Index.Value;
        if (segment != LastSegment || !ArchiveSpan.AreConsecutive(Reached, (index, link?.Before)))
        {
            Close();
            _notesBatches = link is null || Reached.Hash is null;
        }
        if (_open is null)
            (_open, _batches) = (new ArchiveSpan(log, segment, offset, index, link?.Before), _notesBatches ? [] : null);
        if (_batches is not null && entry.Payload is BatchPayload { Reference.Id: var id })
            ArchiveSpan.Note(_batches, (id, id));
        (LastSegment, Reached) = (segment, (index, link?.After));
    }

    /// <summary>Shows what was added since the last call to readers. It must be durable.</summary>
    public void Publish(ArchiveExtent extent)
    {
        Close();
        foreach (ArchiveSpan span in _closed)
            extent.Put(span);
        _closed.Clear();
    }

    private void Close()
    {
        if (_open is null)
            return;
        ArchiveSpan span = _open with { Last = Reached.Index, After = Reached.Hash, Batches = _batches };
        _open = null;
        if (_closed.Count > 0 && _closed[^1].JoinedWith(span) is { } joined)
            _closed[^1] = joined;
        else
            _closed.Add(span);
    }
}
