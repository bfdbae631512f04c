using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Groups the records of one log of an archive into spans, as they are read or written. Not thread-safe.</summary>
/// <param name="log">The log; see <see cref="ArchiveFolders"/>.</param>
internal sealed class SpanBuilder(int log)
{
    /// <summary>Bounds what a reader skips to reach an index.</summary>
    private const int EntriesMax = 8_192;

    private readonly List<ArchiveSpan> _closed = [];
    private ArchiveSpan? _open;
    private Dictionary<NodeId, (BatchId First, BatchId Last)>? _batches;
    private (long Index, ulong? Hash) _last;
    private int _entries;
    private bool _hasGrown;

    /// <summary>Adds the next record of the log.</summary>
    public void Add(long segment, long offset, LogEntry entry, HashLink? link)
    {
        long index = entry.Index.Value;
        bool isLinked = link is { } hashes && hashes.Before == _last.Hash && index > _last.Index;
        bool follows = isLinked || (link is null && _last.Hash is null && index == _last.Index + 1);
        if (!follows || _open?.Segment != segment || _entries == EntriesMax)
        {
            if (_hasGrown)
                _closed.Add(Current());
            (_open, _batches, _entries) = (new ArchiveSpan(log, segment, offset, index, link?.Before), isLinked ? null : [], 0);
        }
        if (_batches is not null && entry.Payload is BatchPayload { Reference.Id: var id })
        {
            _batches[id.Origin] = _batches.TryGetValue(id.Origin, out (BatchId First, BatchId Last) seen)
                ? (seen.First, id.IsAfter(seen.Last) ? id : seen.Last)
                : (id, id);
        }
        (_last, _entries, _hasGrown) = ((index, link?.After), _entries + 1, true);
    }

    /// <summary>Shows what was added since the last call to readers. It must be durable.</summary>
    public void Publish(ArchiveExtent extent)
    {
        if (!_hasGrown)
            return;
        foreach (ArchiveSpan span in _closed)
            extent.Put(span);
        extent.Put(Current());
        _closed.Clear();
        _hasGrown = false;
    }

    private ArchiveSpan Current() => _open! with { Last = _last.Index, After = _last.Hash, Batches = _batches?.ToDictionary() };
}
