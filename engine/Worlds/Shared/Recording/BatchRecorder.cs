using Aurigraph.Measurement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Counts the batches closed in the measurement window, by the limit that closed them.</summary>
public sealed class BatchRecorder(RunWindow window)
{
    private readonly long[] _closedBy = new long[4];
    private long _transactions;

    /// <summary>A batch closed.</summary>
    public void OnClosed(OriginBatch batch, BatchCloseReason cause, VirtualTime now)
    {
        if (!window.Contains(now))
            return;
        _closedBy[(int)cause]++;
        _transactions += batch.Count;
    }

    /// <summary>The figures.</summary>
    public BatchFigures Figures()
    {
        long count = _closedBy.Sum();
        return new BatchFigures(count, count == 0 ? null : (double)_transactions / count,
            new ClosedBy(
                _closedBy[(int)BatchCloseReason.Transactions], _closedBy[(int)BatchCloseReason.Bytes],
                _closedBy[(int)BatchCloseReason.Delay])
            {
                Waiting = _closedBy[(int)BatchCloseReason.Waiting],
            });
    }
}
