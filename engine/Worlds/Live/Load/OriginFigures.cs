using Aurigraph.Measurement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Load;

/// <summary>Figures of the driver of one node. Not thread-safe; the driver holds its lock.</summary>
internal sealed class OriginFigures
{
    private readonly long[] _refused = new long[Enum.GetValues<RejectionReason>().Length];
    private VirtualTime _from = VirtualTime.Never;
    private VirtualTime _until = VirtualTime.Never;

    /// <summary>Time from due until acknowledged, of transactions due in the window.</summary>
    public LatencyHistogram Finality { get; } = new();

    /// <summary>Time from due until acknowledged, of all transactions since the last reset.</summary>
    public LatencyHistogram Recent { get; } = new();

    /// <summary>Transactions due in the window.</summary>
    public long OfferedInWindow { get; private set; }

    /// <summary>Transactions acknowledged in the window, whenever they were due.</summary>
    public long AcknowledgedInWindow { get; private set; }

    /// <summary>Rejected transactions by reason.</summary>
    public IEnumerable<(RejectionReason Reason, long Count)> Refused => _refused.Select((n, i) => ((RejectionReason)i, n));

    /// <summary>Sets the measurement window.</summary>
    public void Begin(VirtualTime from, VirtualTime until) => (_from, _until) = (from, until);

    /// <summary>Counts submitted transactions.</summary>
    public void OnSubmitted(ReadOnlySpan<long> scheduled)
    {
        foreach (long due in scheduled)
            OfferedInWindow += IsInWindow(due) ? 1 : 0;
    }

    /// <summary>Takes back the offer of transactions, because they will be submitted again.</summary>
    public void OnResubmitted(long[] scheduled) => OfferedInWindow -= scheduled.Count(IsInWindow);

    /// <summary>Counts rejected transactions.</summary>
    public void OnRefused(RejectionReason reason, long count) => _refused[(int)reason] += count;

    /// <summary>Counts acknowledged transactions.</summary>
    /// <param name="scheduled">When each was due.</param>
    /// <param name="now">When the acknowledgement arrived.</param>
    public void OnAcknowledged(ReadOnlySpan<long> scheduled, VirtualTime now)
    {
        if (IsInWindow(now.Nanoseconds))
            AcknowledgedInWindow += scheduled.Length;
        foreach (long due in scheduled)
        {
            Recent.Record(new Duration(Math.Max(0, now.Nanoseconds - due)));
            if (IsInWindow(due))
                Finality.Record(new Duration(now.Nanoseconds - due));
        }
    }

    private bool IsInWindow(long at) => at >= _from.Nanoseconds && at < _until.Nanoseconds;
}
