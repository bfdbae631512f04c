using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Compares the acknowledged batches with the log of a live quorum at the end of a run. Acknowledged transactions that are missing
/// there are lost.</summary>
public sealed class AcknowledgementAudit
{
    private const int FoldedAtOnce = 1 << 16;

    private readonly SortedDictionary<(NodeId Origin, long Incarnation), (long Sequence, long Transactions)> _acknowledged = [];

    // The batches of the committed entries after the first _foldedEntries; the count is 0 for entries without a batch. Kept here because
    // validators compact their logs.
    private readonly List<(BatchId Id, int Count)> _committed = [];

    // The entries before them: the acknowledged batches as sums, and the others one by one, since they may yet be acknowledged.
    private readonly SortedDictionary<(NodeId Origin, long Incarnation), (long Sequence, long Acknowledged, long Beyond)> _folded = [];
    private List<(BatchId Id, int Count)> _untold = [];
    private long _foldedEntries;

    /// <summary>A batch was acknowledged as final. Expects the acknowledgements of one incarnation in order.</summary>
    public void OnFinal(BatchReference reference)
    {
        (NodeId Origin, long Incarnation) key = (reference.Id.Origin, reference.Id.Incarnation);
        (long _, long transactions) = _acknowledged.GetValueOrDefault(key);
        _acknowledged[key] = (reference.Id.Sequence, transactions + reference.Count);
    }

    /// <summary>A validator learned that entries are committed. The first report of an index counts; the safety checks verify that the
    /// others agree.</summary>
    public void OnCommitted(IReadOnlyList<LogEntry> entries)
    {
        for (int i = 0; i < entries.Count; i++)
        {
            if (entries[i].Index.Value == _foldedEntries + _committed.Count + 1)
                _committed.Add(entries[i].Payload is BatchPayload batch ? (batch.Reference.Id, batch.Reference.Count) : default);
        }
    }

    /// <summary>A validator dropped its entries up to an index. Many such entries are folded into sums, so that memory does not grow with
    /// the length of the run.</summary>
    public void OnCompacted(LogIndex upTo)
    {
        int count = (int)Math.Min(upTo.Value - _foldedEntries, _committed.Count);
        if (count < FoldedAtOnce)
            return;
        (BatchId Id, int Count)[] batches = [.. _untold, .. _committed.Take(count).Where(b => b.Count > 0)];
        Count(batches.Where(b => IsTold(b.Id)), _folded);
        _untold = [.. batches.Where(b => !IsTold(b.Id))];
        _committed.RemoveRange(0, count);
        _foldedEntries += count;
    }

    /// <summary>Counts the transactions in the committed log.</summary>
    /// <param name="compacted">The index up to which the log is compacted.</param>
    /// <param name="log">The committed entries after that index, in order.</param>
    public AuditResult Audit(LogIndex compacted, IEnumerable<LogEntry> log) =>
        AuditBatches(compacted, log.Select(e => e.Payload).OfType<BatchPayload>().Select(b => (b.Reference.Id, b.Reference.Count)));

    /// <summary>Counts the transactions in the committed log.</summary>
    /// <param name="compacted">The index up to which the log is compacted.</param>
    /// <param name="log">The batches of the committed entries after that index, in order.</param>
    public AuditResult AuditBatches(LogIndex compacted, IEnumerable<(BatchId Id, int Count)> log)
    {
        var seen = new SortedDictionary<(NodeId Origin, long Incarnation), (long Sequence, long Acknowledged, long Beyond)>();
        // A log that was never compacted has to show all entries itself.
        if (compacted > LogIndex.Zero)
        {
            seen = new(_folded);
            Count(_untold.Concat(_committed.Take((int)Math.Max(0, compacted.Value - _foldedEntries)).Where(b => b.Count > 0)), seen);
        }
        Count(log, seen);
        long lost = 0;
        foreach (((NodeId Origin, long Incarnation) key, (long _, long transactions)) in _acknowledged)
            lost += transactions - seen.GetValueOrDefault(key).Acknowledged;
        return new AuditResult(seen.Values.Sum(s => s.Acknowledged + s.Beyond), lost, seen.ToDictionary(s => s.Key, s => s.Value.Beyond));
    }

    private bool IsTold(BatchId id) =>
        _acknowledged.TryGetValue((id.Origin, id.Incarnation), out (long Sequence, long Transactions) mark) && id.Sequence <= mark.Sequence;

    /// <summary>Adds batches in the order of the log to the sums of their origins. A batch that is there again counts once.</summary>
    private void Count(
        IEnumerable<(BatchId Id, int Count)> batches,
        SortedDictionary<(NodeId Origin, long Incarnation), (long Sequence, long Acknowledged, long Beyond)> seen)
    {
        foreach ((BatchId id, int count) in batches)
        {
            (NodeId Origin, long Incarnation) key = (id.Origin, id.Incarnation);
            (long sequence, long acknowledged, long beyond) = seen.GetValueOrDefault(key);
            if (id.Sequence > sequence)
                seen[key] = IsTold(id) ? (id.Sequence, acknowledged + count, beyond) : (id.Sequence, acknowledged, beyond + count);
        }
    }
}

/// <summary>The result of an audit.</summary>
/// <param name="Committed">Number of transactions in the committed log.</param>
/// <param name="Lost">Number of acknowledged transactions that are not in the committed log.</param>
/// <param name="Unacknowledged">Number of transactions in the committed log that were never acknowledged, per origin and
/// incarnation.</param>
public sealed record AuditResult(long Committed, long Lost, IReadOnlyDictionary<(NodeId Origin, long Incarnation), long> Unacknowledged);
