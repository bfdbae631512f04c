using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.SteadyStates;

public sealed class SteadyStateTests
{
    private static readonly ExperimentDefinition Experiment =
        SampleRun.Network(200, "warmup=2s", "duration=9s", "workload.stages=[{ rate: 1000/s, for: rest }]");

    private static readonly RunResult Steady = SampleRun.At(Experiment, 1_000, isOverloaded: false);

    [Fact]
    public void Rejections_before_the_window_do_not_count() => Assert.Equal(SteadyOutcome.Sustained, Judge(
        Steady with { Throughput = Steady.Throughput with { Rejected = 1_500, Final = Steady.Throughput.Final - 1_500 } }).Outcome);

    [Fact]
    public void Rejections_within_the_window_count() =>
        Assert.Equal(SteadyOutcome.Overloaded, Judge(Steady with { Finality = Steady.Finality with { Count = 8_900 } }).Outcome);

    [Theory]
    [InlineData(8_985, SteadyOutcome.Overloaded)]
    [InlineData(8_995, SteadyOutcome.Sustained)]
    public void A_share_near_the_limit_needs_a_longer_window(long final, SteadyOutcome outcome)
    {
        SteadyVerdict verdict = Judge(Steady with { Finality = Steady.Finality with { Count = final } });

        Assert.Equal((outcome, true), (verdict.Outcome, verdict.IsDoubtful));
    }

    [Theory]
    [InlineData(100, false)]
    [InlineData(2_000, true)]
    public void A_backlog_that_grows_no_more_than_random_arrivals_explain_needs_a_longer_window(long inFlight, bool isDoubtful)
    {
        SteadinessSeries series = Steady.Steadiness!;
        long[] growing = [.. series.InFlight.Select((_, sample) => inFlight + (long)(8 * sample * series.StepSeconds))];

        SteadyVerdict verdict = Judge(Steady with { Steadiness = series with { InFlight = growing } });

        Assert.Equal((SteadyOutcome.Overloaded, isDoubtful), (verdict.Outcome, verdict.IsDoubtful));
    }

    [Fact]
    public void Growing_debt_gives_the_time_that_the_load_can_be_sustained()
    {
        SteadyVerdict verdict = Judge(WithFill(room: 1e6, s => 1e5 + (1e3 * s), levelsOff: false));

        Assert.Equal(SteadyOutcome.Filling, verdict.Outcome);
        Assert.InRange(verdict.HoldsForSeconds!.Value, 880, 900);
        Assert.Contains("grows by 0.001 MB/s and has room for 1 MB", verdict.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Debt_that_comes_and_goes_does_not_count() =>
        Assert.Equal(SteadyOutcome.Sustained, Judge(WithFill(1e6, s => 1e5 * (s % 1), levelsOff: false)).Outcome);

    [Fact]
    public void Memory_that_grows_slowly_may_level_off() =>
        Assert.Equal(SteadyOutcome.Sustained, Judge(WithFill(1e6, s => 1e5 + (1e3 * s), levelsOff: true)).Outcome);

    [Fact]
    public void Memory_that_fills_up_soon_is_not_sustained() =>
        Assert.Equal(SteadyOutcome.Filling, Judge(WithFill(1e6, s => 1e5 + (3e4 * s), levelsOff: true)).Outcome);

    [Theory]
    [InlineData("finality.p95", 90.702, "finality.p95 < 50 fails: 90.702 ms")]
    [InlineData("committedTps", 7, "committedTps < 50 fails: 7 per second")]
    [InlineData("lost", 60, "lost < 50 fails: 60")]
    public void A_missed_condition_is_reported_with_the_unit_of_its_figure(string metric, double actual, string reason)
    {
        Threshold condition = new($"{metric} < 50", metric, "<", 50);
        RunResult missed =
            Steady with { Thresholds = [new ThresholdOutcome(condition.Expression, actual, Passed: false, Undecided: false)] };

        Assert.Equal(reason, SteadyState.Judge(Experiment with { Thresholds = [condition] }, missed).Reason);
    }

    [Theory]
    [InlineData(0.3, SteadyOutcome.Filling, false)]
    [InlineData(0.02, SteadyOutcome.Filling, true)]
    [InlineData(0, SteadyOutcome.Sustained, false)]
    public void A_node_that_falls_behind_fails_the_load_unless_it_catches_up(double loss, SteadyOutcome outcome, bool isDoubtful)
    {
        // 100 entries a second, of which the node applies none for a second at a time.
        double[] behind = [.. Enumerable.Range(0, 110).Select(i => (i % 10 * 10) + (loss * i * 10))];

        SteadyVerdict verdict = Judge(Steady with
        {
            Consensus = Steady.Consensus with { CommittedEntries = 900 },
            Steadiness = Steady.Steadiness! with { Lags = [new LagSeries(new NodeId(NodeRole.Business, 2), behind)] },
        });

        Assert.Equal((outcome, isDoubtful), (verdict.Outcome, verdict.IsDoubtful));
        Assert.Equal(loss > 0, verdict.Reason.StartsWith("business-2 does not keep up", StringComparison.Ordinal));
    }

    [Fact]
    public void A_backlog_that_returns_to_its_low_point_in_each_period_does_not_grow()
    {
        long[] bursts = [.. Enumerable.Range(0, 110).Select(sample => sample >= 20 && (sample - 20) % 45 is > 20 and < 40 ? 5_000L : 100)];
        var length = new ProbeLength(Seconds(2), Seconds(4.5), Seconds(9), Seconds(27)) { Period = Seconds(4.5) };

        SteadyVerdict verdict =
            SteadyState.Judge(Experiment, Steady with { Steadiness = Steady.Steadiness! with { InFlight = bursts } }, length);

        Assert.Equal((SteadyOutcome.Sustained, false), (verdict.Outcome, verdict.IsDoubtful));
    }

    [Theory]
    [InlineData(0, SteadyOutcome.Sustained, true)]
    [InlineData(40, SteadyOutcome.MissesServiceLevel, true)]
    [InlineData(80, SteadyOutcome.MissesServiceLevel, false)]
    public void A_quarter_of_a_window_decides_only_if_far_more_was_late_than_the_whole_allows(
        double percentLate, SteadyOutcome outcome, bool isDoubtful)
    {
        Threshold limit = new("finality.p95 < 200ms", "finality.p95", "<", 200);
        RunResult soFar = Steady with
        {
            Partial = true,
            FinalityCurve = percentLate == 0 ? [new(0, 10), new(100, 20)] : [new(0, 10), new(100 - percentLate, 200), new(100, 400)],
            Thresholds = [new ThresholdOutcome(limit.Expression, 300, Passed: percentLate == 0, Undecided: false)],
        };

        SteadyVerdict verdict = SteadyState.Judge(
            Experiment with { Thresholds = [limit] }, soFar, new ProbeLength(Seconds(2), Seconds(1), Seconds(36), Seconds(60)));

        Assert.Equal((outcome, isDoubtful), (verdict.Outcome, verdict.IsDoubtful));
    }

    [Theory]
    [InlineData(0.2, SteadyOutcome.Sustained, false)]
    [InlineData(0.6, SteadyOutcome.Undecided, true)]
    [InlineData(0.9, SteadyOutcome.Undecided, false)]
    [InlineData(1.25, SteadyOutcome.Undecided, true)]
    [InlineData(1.6, SteadyOutcome.MissesServiceLevel, false)]
    public void With_rare_calls_a_probe_goes_on_only_while_a_longer_window_promises_a_verdict(
        double percentLate, SteadyOutcome outcome, bool goesOn)
    {
        Threshold limit = new("finality.p99 < 200ms", "finality.p99", "<", 200);
        RunResult soFar = Steady with
        {
            FinalityCurve = [new(0, 10), new(100 - percentLate, 200), new(100, 400)],
            Thresholds = [new ThresholdOutcome(limit.Expression, 200, Passed: percentLate < 1, Undecided: false)],
        };
        // The limit allows just over ten of these clusters in the 9 s so far.
        var calls = new RareCalls("rare", PerSecond: 10, ClusterSeconds: 0.0085, ShareMin: 0.01);
        var length =
            new ProbeLength(Seconds(2), Seconds(1), Seconds(calls.SecondsToPass), Seconds(calls.SecondsToGiveUp)) { Calls = calls };

        SteadyVerdict verdict = SteadyState.Judge(Experiment with { Thresholds = [limit] }, soFar, length);

        Assert.Equal((outcome, goesOn), (verdict.Outcome, verdict.IsDoubtful));
    }

    [Theory]
    [InlineData(true, SteadyOutcome.Sustained)]
    [InlineData(false, SteadyOutcome.Overloaded)]
    public void Transactions_without_an_answer_count_only_when_the_run_is_over(bool goesOn, SteadyOutcome outcome) => Assert.Equal(
        outcome, Judge(Steady with { Partial = goesOn, Finality = Steady.Finality with { Count = 8_900, Unfinished = 100 } }).Outcome);

    [Fact]
    public void A_store_that_cannot_merge_the_load_fails_it_although_the_run_shows_nothing()
    {
        ExperimentDefinition merging = SampleRun.Network(0, "warmup=2s", "duration=9s", "workload.stages=[{ rate: 1000/s, for: rest }]",
            "storage={ engine: rocksdb, compression: none, writeAmplification: 11, mergeThreads: 1 }",
            "costs={ base: free, stateBytesPerTransaction: 1KB, storeMergePerByte: 200ns }");

        SteadyVerdict verdict = SteadyState.Judge(merging, Steady);

        Assert.Equal((SteadyOutcome.Filling, false), (verdict.Outcome, verdict.IsDoubtful));
        Assert.InRange(verdict.KeptUpTps!.Value, 450, 550);
    }

    [Fact]
    public void A_load_above_another_ceiling_passes_only_in_the_longest_window()
    {
        SteadyVerdict verdict =
            SteadyState.Judge(Experiment with { Costs = Experiment.Costs with { ApplyPerTransactionNs = 2e6 } }, Steady);

        Assert.Equal((SteadyOutcome.Sustained, true), (verdict.Outcome, verdict.IsDoubtful));
    }

    private static Duration Seconds(double seconds) => Duration.FromSeconds(seconds);

    private static SteadyVerdict Judge(RunResult result) => SteadyState.Judge(Experiment, result);

    private static RunResult WithFill(double room, Func<double, double> used, bool levelsOff)
    {
        double[] slices = [.. Enumerable.Range(1, 110).Select(i => used(i * SteadinessSeries.SliceSeconds))];
        return Steady with { Steadiness = Steady.Steadiness! with { Fills = [new FillSeries("debt", "validator-1", room,
            slices) { LevelsOff = levelsOff }] } };
    }
}
