using Aurigraph.Node.Archives;
using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Finds the gaps between spans. Pure.</summary>
/// <remarks>Skipped indexes are no proof of a gap, since only batches and operations are archived. The hashes on both sides decide. Where
/// one is unknown, the skipped indexes are suspect until a batch shows by its number that an earlier one of its origin is
/// missing.</remarks>
internal sealed class GapSearch
{
    private readonly List<ArchiveGap> _gaps = [];
    private readonly Dictionary<NodeId, BatchId> _lastBatches = [];
    private (long Index, ulong? Hash) _reached = (0, LedgerState.Empty.Hash);
    private ArchiveGap? _suspect;

    // Whether an origin that is not in _lastBatches has had no batch.
    private bool _knowsAllOrigins = true;

    /// <summary>The gaps before and between the spans so far.</summary>
    public IReadOnlyList<ArchiveGap> Gaps => _gaps;

    /// <summary>Adds the span with the next first index.</summary>
    public void Add(ArchiveSpan span)
    {
        if (span.Last <= _reached.Index)
            return;
        if (span.First > _reached.Index + 1)
        {
            var skipped = new ArchiveGap(_reached.Index + 1, span.First - 1, _reached.Hash, span.Before);
            _suspect = skipped is { HashBefore: not null, HashAfter: not null } ? null : skipped;
            if (_suspect is null && skipped.HashBefore != skipped.HashAfter)
                Found(skipped);
        }
        _reached = (span.Last, span.After);
        if (span.Batches is null)
        {
            ForgetBatches();
            return;
        }
        if (_suspect is not null && !span.Batches.Values.All(b => Follows(b.First)))
            Found(_suspect);
        foreach ((NodeId origin, (_, BatchId last)) in span.Batches)
        {
            if (!_lastBatches.TryGetValue(origin, out BatchId known) || last.IsAfter(known))
                _lastBatches[origin] = last;
        }
    }

    private bool Follows(BatchId id) => _lastBatches.TryGetValue(id.Origin, out BatchId last)
        ? !id.IsAfter(last) || id.Sequence == (id.Incarnation == last.Incarnation ? last.Sequence + 1 : 1)
        : id.Sequence == 1 || !_knowsAllOrigins;

    private void Found(ArchiveGap gap)
    {
        _gaps.Add(gap);
        ForgetBatches();
    }

    private void ForgetBatches()
    {
        _lastBatches.Clear();
        (_suspect, _knowsAllOrigins) = (null, false);
    }
}
