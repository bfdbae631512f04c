using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Intake;

/// <summary>Tells each <see cref="IOutcomeReader"/> the results of its transactions. A node may learn that a batch is final before or
/// after it executes it. Both come in the order of the batches, on the node's loop, so two queues are merged.</summary>
/// <param name="self">The node.</param>
/// <param name="waitingMax">Most final transactions that wait for a lagging ledger; the oldest then get no result. 0 on a node that
/// executes nothing.</param>
public sealed class OutcomeReports(NodeId self, long waitingMax) : INodeProbe
{
    private readonly Queue<FinalGroup> _final = new();
    private readonly Queue<PassedBatch> _executed = new();
    private long _finalCount;
    private long _executedCount;
    private BatchId _lastFinal;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case BatchFinal final:
                OnFinal(final.Batch);
                break;
            case Executed { Results.IsEmpty: false } executed:
                OnPassed(new PassedBatch(executed.Batch, executed.Results, executed.Index));
                break;
            case SnapshotRestored restored:
                foreach (OriginMark mark in restored.State.Marks.Where(mark => mark.Origin == self))
                    OnPassed(new PassedBatch(new BatchId(self, mark.Incarnation, mark.Sequence), Results: default, LogIndex.Zero));
                break;
            default:
                break;
        }
    }

    private void OnFinal(OriginBatch batch)
    {
        _lastFinal = batch.Reference!.Id;
        int offset = 0;
        foreach (TransactionGroup group in batch.Groups)
        {
            if (group.Submitter is IOutcomeReader reader)
            {
                _final.Enqueue(new FinalGroup(_lastFinal, offset, reader, group.First, group.Count));
                _finalCount += group.Count;
            }
            offset += group.Count;
        }
        Merge();
    }

    private void OnPassed(PassedBatch passed)
    {
        _executed.Enqueue(passed);
        _executedCount += passed.Results.Length;
        Merge();
    }

    private void Merge()
    {
        while (_executed.TryPeek(out PassedBatch passed))
        {
            while (_final.TryPeek(out FinalGroup next) && !next.Batch.IsAfter(passed.Batch))
                ReportOldest(next.Batch == passed.Batch ? passed : default);

            // Batches of earlier incarnations are executed, but never reported as final.
            if (passed.Batch.IsAfter(_lastFinal) && _executedCount <= waitingMax)
                break;
            _executedCount -= _executed.Dequeue().Results.Length;
        }
        while (_finalCount > waitingMax)
            ReportOldest(passed: default);
    }

    private void ReportOldest(in PassedBatch passed)
    {
        FinalGroup group = _final.Dequeue();
        _finalCount -= group.Count;
        ReadOnlySpan<TransferResult> results = passed.Results.IsEmpty ? default : passed.Results.Span.Slice(group.Offset, group.Count);
        group.Reader.OnExecuted(group.First, group.Count, results, passed.Index);
    }

    private readonly record struct PassedBatch(BatchId Batch, ReadOnlyMemory<TransferResult> Results, LogIndex Index);

    private readonly record struct FinalGroup(BatchId Batch, int Offset, IOutcomeReader Reader, int First, int Count);
}
