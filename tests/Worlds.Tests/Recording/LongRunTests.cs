using Aurigraph.Consensus.Log;
using Aurigraph.Measurement;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Tests.Recording;

/// <summary>Recorders keep a bounded amount of a long run, and still give its figures.</summary>
public sealed class LongRunTests
{
    private static readonly NodeId Validator = new(NodeRole.Validator, 1);
    private static readonly NodeId Origin = new(NodeRole.Business, 1);

    [Theory]
    [InlineData(3_600, 1)]
    [InlineData(20_000, 8)]
    public void A_thinned_timeline_keeps_all_transactions_and_the_worst_second(int length, int secondsPerRow)
    {
        var seconds = new SecondSeries();
        var outstanding = new OutstandingSeries();
        for (int second = 0; second < length; second++)
        {
            long[] due = [At(second).Nanoseconds];
            seconds.Offered(due);
            outstanding.Due(due);
            if (second == 50)
                continue;
            seconds.Finality(due, At(second + (second == 1_001 ? 0.5 : 0.01)));
            outstanding.Settled(due);
        }

        IReadOnlyList<TimelineRow> rows = seconds.Rows(At(length), 0, outstanding);

        Assert.InRange(rows.Count, SecondSeries.RowsMax / 2, SecondSeries.RowsMax + 30);
        Assert.Equal((secondsPerRow, 1), (rows[0].Seconds, rows[^1].Seconds));
        Assert.All(rows.Zip(rows.Skip(1)), pair => Assert.Equal(pair.Second.Second, pair.First.Second + pair.First.Seconds));
        Assert.Equal(length, rows.Sum(r => r.OfferedTps * r.Seconds), 6);
        Assert.Equal(500, rows[1_001 / secondsPerRow].FinalityP95!.Value, 10.0);
        Assert.Equal((1, 1), (rows[50 / secondsPerRow].Unfinished, rows.Sum(r => r.Unfinished)));
    }

    [Fact]
    public void Two_days_have_as_many_samples_of_steadiness_as_a_few_minutes()
    {
        var recorder = new SteadinessRecorder(new RunWindow(At(0), At(172_800)));
        for (int slice = 0; slice < 1_728_000; slice++)
            recorder.OnSlice(slice, 0);

        SteadinessSeries series = recorder.Series(At(172_800));

        Assert.InRange(series.InFlight.Count, 3_900, 4_000);
        Assert.Equal(172_800, series.InFlight.Count * series.StepSeconds, series.StepSeconds);
    }

    [Theory]
    [InlineData(100, 0.1)]
    [InlineData(28_800, 1)]
    public void A_limit_on_the_step_changes_only_the_samples_of_a_long_run(double plannedSeconds, double stepSeconds)
    {
        var recorder = new SteadinessRecorder(new RunWindow(At(0), At(plannedSeconds)));

        recorder.LimitStep(Duration.FromSeconds(1));

        Assert.Equal(stepSeconds, recorder.Series(At(0)).StepSeconds, tolerance: 1e-9);
    }

    [Fact]
    public void The_lag_of_a_node_that_stopped_long_ago_covers_all_entries()
    {
        const int Entries = 400_000;
        var window = new RunWindow(At(0), At(Entries / 1e3));
        var standstills = new StandstillRecorder(Duration.FromSeconds(1));
        var commits = new CommitRecorder(
            window, new MembershipRecorder([Validator], QuorumRule.Majority), new TransactionRecorder(window, standstills), standstills);
        for (int index = 1; index < Entries; index++)
            commits.OnCommitted(Validator, isLeader: true, [Entry(index)], At(index / 1e3));
        commits.OnApplied(Origin, new LogIndex(1), null, 0, At(0.001));

        var lag = commits.Lag(Origin, At(Entries / 1e3)).ToDistribution();

        Assert.Equal(Entries - 2, lag.Unfinished);
        Assert.Equal(0.95 * Entries, lag.P95!.Value, 0.01 * Entries);
    }

    [Fact]
    public void The_audit_of_a_long_run_counts_compacted_batches_and_finds_a_lost_one()
    {
        const int Entries = 200_000;
        var audit = new AcknowledgementAudit();
        for (int index = 1; index <= Entries; index++)
        {
            audit.OnCommitted([Entry(index)]);
            // Acknowledgements come later than the compaction, as for an origin that lags.
            audit.OnCompacted(new LogIndex(Math.Max(0, index - 10)));
            if (index > 20)
                audit.OnFinal(Batch(index - 20));
        }
        var compacted = new LogIndex(Entries - 100);
        LogEntry[] log = [.. Enumerable.Range(Entries - 99, 100).Select(Entry)];

        AuditResult whole = audit.Audit(compacted, log);

        Assert.Equal((3L * Entries, 0, 60), (whole.Committed, whole.Lost, whole.Unacknowledged.Values.Sum()));
        Assert.Equal(3, audit.Audit(compacted, log.Skip(1)).Lost);
        Assert.Equal(3L * (Entries - 20), audit.Audit(LogIndex.Zero, []).Lost);
    }

    [Fact]
    public void A_standstill_is_found_among_very_many_usual_pauses()
    {
        var standstills = new StandstillRecorder(Duration.FromMilliseconds(40));
        standstills.OnWork(waits: true, At(0));
        for (int second = 1; second <= 50_000; second++)
        {
            if (second is not (> 100 and < 130))
                standstills.OnFinal(At(second));
        }

        Assert.Equal(new StandstillSpan(100_000, 130_000), Assert.Single(standstills.Spans(At(50_000), Duration.Zero)));
    }

    private static VirtualTime At(double seconds) => VirtualTime.Zero + Duration.FromSeconds(seconds);

    private static BatchReference Batch(int sequence) => new(new BatchId(Origin, 1, sequence), 0, 3, 750);

    private static LogEntry Entry(int index) => new(new Term(1), new LogIndex(index), new BatchPayload(Batch(index), null));
}
