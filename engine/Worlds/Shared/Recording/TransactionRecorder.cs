using System.Collections.Immutable;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Counts the transactions of the whole run, and measures those of the measurement window. Finality is measured for each
/// transaction from the time it was due. Phases and other latencies use the mean of each group.</summary>
public sealed class TransactionRecorder(RunWindow window, StandstillRecorder standstills)
{
    private readonly OutstandingSeries _outstanding = new();
    private readonly SecondSeries _seconds = new();
    private readonly long[] _rejections = new long[Enum.GetValues<RejectionReason>().Length];
    private readonly NodeMap<long> _unsettled = new();
    private long _offeredInWindow;
    private long _admittedInWindow;
    private long _finalInWindow;
    private long _retriedInWindow;
    private long _retriedRejections;
    private long _retriedTimeouts;

    /// <summary>Records whether the run is steady, and the finality in the measurement window.</summary>
    public SteadinessRecorder Steadiness { get; } = new(window);

    /// <summary>The phases that make up finality, in order: admission, batching, dissemination, ordering, apply.</summary>
    public LatencyHistogram[] Phases { get; } = [new(), new(), new(), new(), new()];

    /// <summary>Time from when a transaction was due to its commit at the leader.</summary>
    public LatencyHistogram SubmitToCommit { get; } = new();

    /// <summary>Finality less the time in the open batch, and less the <see cref="AppendWaits"/> after the leader had the batch.</summary>
    public LatencyHistogram WithoutTimers { get; } = new();

    /// <summary>The phases of quick and of slow transactions.</summary>
    internal WaitRecorder Waits { get; } = new(WaitPhase.Admission);

    /// <summary>When leaders waited to fill their appends.</summary>
    public AppendWaits AppendWaits { get; } = new();

    /// <summary>Time from when a transaction was due until a quorum has applied it.</summary>
    public LatencyHistogram SubmitToApplied { get; } = new();

    /// <summary>The events of each second of the run.</summary>
    public SecondSeries Seconds => _seconds;

    /// <summary>What became of the transactions of each node.</summary>
    public EntryRecorder Entries { get; } = new();

    /// <summary>Number of submitted transactions.</summary>
    public long Submitted { get; private set; }

    /// <summary>Number of admitted transactions.</summary>
    public long Admitted { get; private set; }

    /// <summary>Number of final transactions.</summary>
    public long Final { get; private set; }

    /// <summary>Number of admitted transactions that were not final when their business node died.</summary>
    public long Abandoned { get; private set; }

    /// <summary>Number of rejected transactions.</summary>
    public long Rejected { get; private set; }

    /// <summary>Number of admitted transactions that are neither final nor abandoned.</summary>
    public long InFlight => Admitted - Final - Abandoned;

    /// <summary>Number of transactions that a node admitted and that are neither final nor abandoned.</summary>
    public long InFlightOf(NodeId node) => _unsettled[node];

    /// <summary>Transactions due in the measurement window, per second of the window that the run reached.</summary>
    /// <param name="end">The end of the run.</param>
    public double OfferedTps(VirtualTime end) => Rate(_offeredInWindow, end);

    /// <summary>Transactions admitted in the measurement window, per second of the window that the run reached.</summary>
    /// <param name="end">The end of the run.</param>
    public double AdmittedTps(VirtualTime end) => Rate(_admittedInWindow, end);

    /// <summary>Transactions that became final in the measurement window, per second of the window that the run reached.</summary>
    /// <param name="end">The end of the run.</param>
    public double CommittedTps(VirtualTime end) => Rate(_finalInWindow, end);

    /// <summary>Finality of all transactions that were due in the measurement window and not rejected. Unfinished ones count with the time
    /// they have waited so far.</summary>
    /// <param name="end">The end of the run.</param>
    public CensoredLatencies Finality(VirtualTime end) => new(Steadiness.Whole(), Unfinished(end));

    /// <summary>The transactions that were due in the measurement window and are neither final nor rejected, the longest wait
    /// first.</summary>
    /// <param name="end">The end of the run.</param>
    public IReadOnlyList<Waiting> Unfinished(VirtualTime end) => _outstanding.Within(window.Start, window.End, end);

    /// <summary>Finality corrected for coordinated omission, as if no client had delayed its next transaction to wait for an answer. Null
    /// if the load has no such clients, or if nothing became final.</summary>
    /// <param name="workload">The load.</param>
    /// <param name="end">The end of the run.</param>
    public CensoredLatencies? FinalityCorrected(Workload workload, VirtualTime end)
    {
        ArgumentNullException.ThrowIfNull(workload);
        LatencyHistogram finality = Steadiness.Whole();
        if (workload.Closed is not { } closed || finality.Percentile(50) is not { } usual)
            return null;
        // A client submits again after the answer and its think time, or later if the load stages give it a later turn.
        Duration turn = workload.PeakRate > 0 ? Duration.FromSeconds(closed.Clients / workload.PeakRate) : Duration.Zero;
        var interval = Duration.Max(Duration.Max(usual + closed.Think, turn), new Duration(1));
        return new(finality.CorrectedForOmission(interval), _outstanding.Within(window.Start, window.End, end));
    }

    /// <summary>One row per second of the run.</summary>
    /// <param name="end">The end of the run.</param>
    public IReadOnlyList<TimelineRow> Timeline(VirtualTime end) => _seconds.Rows(end, InFlight, _outstanding);

    /// <summary>The row of the second that ends now, while a simulation goes on.</summary>
    /// <param name="now">A whole number of seconds, at least 1.</param>
    public TimelineRow SecondUntil(VirtualTime now) => _seconds.Row(
        (int)now.Seconds - 1, InFlight, _outstanding.WithinSoFar(now - Duration.FromSeconds(1), now, now));

    /// <summary>Number of rejected transactions by reason, with the names of the result file.</summary>
    public IReadOnlyDictionary<string, long> Rejections => Enum.GetValues<RejectionReason>().Where(r => _rejections[(int)r] > 0)
        .ToImmutableSortedDictionary(r => r.ToString().ToLowerInvariant(), r => _rejections[(int)r], StringComparer.Ordinal);

    /// <summary>Transactions were submitted.</summary>
    public void OnSubmitted(TransactionGroup group)
    {
        Submitted += group.Count;
        _offeredInWindow += DueTimes.Within(group.Scheduled, window).Length;
        _seconds.Offered(group.Scheduled);
        _outstanding.Due(group.Scheduled);
    }

    /// <summary>Transactions are about to be submitted again. Each is offered only once, and nobody waits for its first attempt.</summary>
    public void OnResubmitted(TransactionGroup group)
    {
        _offeredInWindow -= DueTimes.Within(group.Scheduled, window).Length;
        _seconds.Withdrawn(group.Scheduled);
        _outstanding.Settled(group.Scheduled);
    }

    /// <summary>A retry is about to be submitted with the due times of the first attempt. It counts as offered at its own time.</summary>
    internal void OnRetried(Retried retry)
    {
        ReadOnlySpan<long> first = retry.Group.Scheduled;
        long[] again = Array.ConvertAll(first.ToArray(), due => due + retry.Delay.Nanoseconds);
        int inWindow = DueTimes.Within(again, window).Length;
        _retriedInWindow += inWindow;
        _offeredInWindow += inWindow - DueTimes.Within(first, window).Length;
        _seconds.Withdrawn(first);
        _seconds.Offered(again);
        (retry.HasTimedOut ? ref _retriedTimeouts : ref _retriedRejections) += first.Length;
        // The clients now wait for this attempt instead.
        if (retry.HasTimedOut)
            _outstanding.Settled(first);
    }

    /// <summary>The retries of a run that ended at an instant.</summary>
    internal RetryFigures Retries(VirtualTime end) => new(Rate(_retriedInWindow, end), _retriedRejections, _retriedTimeouts);

    /// <summary>Transactions were admitted.</summary>
    public void OnAdmitted(NodeId node, long transactions, VirtualTime now)
    {
        Admitted += transactions;
        _unsettled.At(node) += transactions;
        if (window.Contains(now))
            _admittedInWindow += transactions;
        _seconds.Admitted(now, transactions);
        standstills.OnWork(InFlight > 0, now);
    }

    /// <summary>The last transactions of a group were rejected.</summary>
    public void OnRejected(Rejected rejected, VirtualTime now)
    {
        ArgumentNullException.ThrowIfNull(rejected);
        (RejectionReason reason, int transactions) = (rejected.Reason, rejected.Transactions);
        Entries.OnRejected(rejected.Node, reason, transactions);
        _outstanding.Settled(rejected.Group.Scheduled[^transactions..]);
        Rejected += transactions;
        _rejections[(int)reason] += transactions;
        _seconds.Rejected(now, transactions);
        if (reason != RejectionReason.Unreachable)
            return;
        // Clients wait, although no node has admitted anything.
        standstills.OnWork(waits: true, now);
        standstills.OnUnbatchedWork(now);
    }

    /// <summary>A node died. Its admitted transactions that are not final are abandoned.</summary>
    /// <returns>Number of abandoned transactions.</returns>
    public long OnDied(NodeId node, VirtualTime now)
    {
        long lost = _unsettled[node];
        _unsettled.At(node) = 0;
        Abandoned += lost;
        standstills.OnWork(InFlight > 0, now);
        return lost;
    }

    /// <summary>A batch became final.</summary>
    /// <exception cref="InvariantException">The node does not have so many transactions in flight. A negative count would hide
    /// transactions that are stuck.</exception>
    public void OnFinal(NodeId node, OriginBatch batch, FinalityStamp stamp, VirtualTime now)
    {
        if (batch.Count > _unsettled[node])
        {
            throw new InvariantException(FormattableString.Invariant(
                $"Internal error at {now}: {node} reports {batch.Count} transactions as final, but has {_unsettled[node]} in flight."));
        }
        Final += batch.Count;
        _unsettled.At(node) -= batch.Count;
        if (window.Contains(now))
            _finalInWindow += batch.Count;
        _seconds.Committed(now, batch.Count);
        Steadiness.OnFinal(now);
        standstills.OnFinal(node, new VirtualTime(batch.Groups[0].Scheduled[0]), batch.ClosedAt, now);
        standstills.OnWork(InFlight > 0, now);
        Span<Duration> phases = stackalloc Duration[Phases.Length];
        Duration waited = AppendWaits.Between(Between(batch.ClosedAt, stamp.Held, now), now);
        foreach (TransactionGroup group in batch.Groups)
        {
            _outstanding.Settled(group.Scheduled);
            (int counted, long sum, long all) = RecordFinality(group, now);
            Divide(new VirtualTime(all / group.Count), group, batch, stamp, now, phases);
            Entries.OnFinal(node, group.Count, phases);
            if (counted == 0)
                continue;
            var mean = new VirtualTime(sum / counted);
            if (counted < group.Count)
                Divide(mean, group, batch, stamp, now, phases);
            for (int i = 0; i < phases.Length; i++)
                Phases[i].Record(phases[i], counted);
            Waits.Add(node, mean, phases, counted, isRetry: group.Attempt > 0);
            SubmitToCommit.Record(now - mean - phases[^1], counted);
            WithoutTimers.Record(Duration.Max(Duration.Zero, now - mean - phases[1] - waited), counted);
        }
    }

    /// <summary>A quorum of validators has applied a batch.</summary>
    public void OnQuorumApplied(OriginBatch batch, VirtualTime at)
    {
        foreach (TransactionGroup group in batch.Groups)
        {
            if (DueTimes.Within(group.Scheduled, window) is not { IsEmpty: false } counted)
                continue;
            // On several hosts, the two times come from different clocks.
            var due = new VirtualTime(DueTimes.Sum(counted) / counted.Length);
            SubmitToApplied.Record(VirtualTime.Max(at, due) - due, counted.Length);
        }
    }

    /// <summary>Divides the time from when transactions were due until now into the five phases.</summary>
    private static void Divide(
        VirtualTime due, TransactionGroup group, OriginBatch batch, FinalityStamp stamp, VirtualTime now, Span<Duration> phases)
    {
        // The nodes' clocks may be wrong.
        VirtualTime admitted = Between(due, group.AdmittedAt, now);
        VirtualTime closed = Between(admitted, batch.ClosedAt, now);
        VirtualTime held = Between(closed, stamp.Held, now);
        VirtualTime committed = Between(held, stamp.Committed, now);
        phases[0] = admitted - due;
        phases[1] = closed - admitted;
        phases[2] = held - closed;
        phases[3] = committed - held;
        phases[4] = now - committed;
    }

    /// <summary>Records the finality of each transaction. Returns the number of those due in the measurement window, the sum of their due
    /// times, and that of all, in nanoseconds.</summary>
    private (int Counted, long Sum, long All) RecordFinality(TransactionGroup group, VirtualTime now)
    {
        ReadOnlySpan<long> counted = DueTimes.Within(group.Scheduled, window);
        long all = DueTimes.Sum(group.Scheduled);
        _seconds.Finality(group.Scheduled, now);
        Steadiness.InWindow(counted, now);
        Steadiness.OnGroup(group.Scheduled[0], group.Count, (now.Nanoseconds * group.Count) - all);
        return (counted.Length, counted.Length == group.Count ? all : DueTimes.Sum(counted), all);
    }

    private double Rate(long count, VirtualTime end) => count / Math.Max(1e-9, window.Until(end).Length.Seconds);

    private static VirtualTime Between(VirtualTime low, VirtualTime value, VirtualTime high) =>
        VirtualTime.Max(low, VirtualTime.Min(value, high));
}
