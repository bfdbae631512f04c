using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Text;

public class VerdictTests
{
    private static readonly RunResult Quiet = SampleResult.Result with
    {
        Consensus = SampleResult.Result.Consensus with
        {
            Elections = 0,
            LeaderChanges = 0,
            LeaderlessMs = 0,
            StandstillMs = 0,
            LongestStandstillMs = 0,
        },
        Elections = [],
        Standstills = [],
        Faults = [],
        Thresholds = [],
    };

    private static readonly ExperimentDefinition Plain = SampleResult.With();

    [Fact]
    public void A_healthy_run_states_throughput_finality_and_that_nothing_was_lost()
    {
        var verdict = Verdict.Of(Quiet, Plain);

        Assert.Equal("option-b-lan sustained 183K TPS and lost nothing. 95 % of the transactions were final within 96 ms.", verdict.Sentence);
        Assert.Equal("The scenario sets no threshold. The busiest resource is the next limit: the apply lane of leader validator-11 is 80 % busy.",
            verdict.Beneath);
        Assert.True(verdict.Holds);
    }

    [Fact]
    public void A_run_that_lost_history_says_so_and_not_that_nothing_was_lost()
    {
        var verdict = Verdict.Of(Quiet with { LostHistory = new LostHistory(90, 11, 100, ReachedReserve: true) }, Plain);

        Assert.Contains("History was lost: no archive and no validator has 90 committed entries", verdict.Sentence,
            StringComparison.Ordinal);
        Assert.DoesNotContain("lost nothing", verdict.Sentence, StringComparison.Ordinal);
        Assert.False(verdict.Holds);
    }

    [Fact]
    public void A_leader_failure_is_reported_with_its_standstill()
    {
        var verdict = Verdict.Of(SampleResult.Result with { Thresholds = [] }, Plain);

        Assert.EndsWith("96 ms. No transaction became final for 312 ms (leader validator-3 crashed for 3 s, and no leader had a quorum).",
            verdict.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void Standstills_are_counted_without_the_one_of_the_warm_up()
    {
        StandstillSpan[] spans = [new(0, 380), new(14_000, 14_100), new(15_000, 15_112.4), new(16_000, 16_100)];
        RunResult result =
            Quiet with { Standstills = spans, Consensus = Quiet.Consensus with { StandstillMs = 312.4, LongestStandstillMs = 112.4 } };
        var verdict = Verdict.Of(result, Plain);

        Assert.EndsWith("No transaction became final during 3 pauses of 312 ms in total. The longest took 112 ms (unknown cause).",
            verdict.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void Rejections_by_a_node_that_was_down_are_not_blamed_on_a_resource()
    {
        RunResult result = Quiet with
        {
            Throughput = Quiet.Throughput with
            {
                OfferedTps = 300, CommittedTps = 160, Submitted = 2_400, Final = 1_890, Rejected = 509,
                Rejections = new Dictionary<string, long>(StringComparer.Ordinal) { ["unreachable"] = 500, ["overloaded"] = 9 },
            },
            Bottleneck = new Bottleneck("cpu", "this machine", 0.71),
        };

        Assert.Equal("option-b-lan did not sustain its load. It committed 160 (53 %) of the 300 TPS offered, because 500 transactions found their node down.",
            Verdict.Of(result, Plain).Sentence);
    }

    [Fact]
    public void A_saturated_run_states_the_offered_load_and_the_bottleneck()
    {
        RunResult result = Quiet with
        {
            Throughput = Quiet.Throughput with { OfferedTps = 1_000_000, CommittedTps = 412_000 },
            Bottleneck = new Bottleneck("apply", "leader validator-3", 0.99),
        };
        var verdict = Verdict.Of(result, Plain);

        Assert.Equal(
            "option-b-lan did not sustain its load. It committed 412K (41 %) of the 1.0M TPS offered, because the apply lane of leader validator-3 is 99 % busy.",
            verdict.Sentence);
        Assert.DoesNotContain("next limit", verdict.Beneath, StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_below_its_load_without_a_busy_resource_names_the_rejections()
    {
        RunResult result = Quiet with
        {
            Throughput = Quiet.Throughput with
            {
                OfferedTps = 200_000,
                CommittedTps = 100_000,
                Rejected = 3_000_000,
                Rejections = new Dictionary<string, long>(StringComparer.Ordinal) { ["overloaded"] = 3_000_000 },
            },
            Bottleneck = new Bottleneck("none", "", 0),
        };

        Assert.Equal(
            "option-b-lan did not sustain its load. It committed 100K (50 %) of the 200K TPS offered, because full mempools rejected 3,000,000 transactions.",
            Verdict.Of(result, Plain).Sentence);
    }

    [Fact]
    public void A_failed_threshold_is_reported_with_the_measured_value_and_the_exit_code()
    {
        ExperimentDefinition experiment = SampleResult.With(
            new Threshold("committedTps >= 180K", "committedTps", ">=", 180_000),
            new Threshold("finality.p99 < 250ms", "finality.p99", "<", 250));
        var verdict = Verdict.Of(SampleResult.Evaluated(Quiet, experiment), experiment);

        Assert.StartsWith("One of two thresholds holds; finality.p99 < 250ms fails at 268 ms (exit code 3).", verdict.Beneath,
            StringComparison.Ordinal);
        Assert.False(verdict.Holds);
    }

    [Fact]
    public void An_undecided_threshold_is_not_called_failed()
    {
        ExperimentDefinition experiment = SampleResult.With(new Threshold("electionsPerHour < 1", "electionsPerHour", "<", 1));
        RunResult result =
            Quiet with { Consensus = Quiet.Consensus with { ElectionsPerHour = Reports.Thresholds.PoissonInterval.PerHour(0, 30) } };
        var verdict = Verdict.Of(SampleResult.Evaluated(result, experiment), experiment);

        Assert.StartsWith("Its one threshold does not hold; electionsPerHour < 1 is undecided, which counts as failed (exit code 3).",
            verdict.Beneath, StringComparison.Ordinal);
    }

    [Fact]
    public void Thresholds_that_all_hold_take_one_sentence()
    {
        ExperimentDefinition experiment = SampleResult.With(new Threshold("lost == 0", "lost", "==", 0),
            new Threshold("finality.p95 < 200ms", "finality.p95", "<", 200));

        Assert.StartsWith("Both thresholds hold.", Verdict.Of(SampleResult.Evaluated(Quiet, experiment), experiment).Beneath,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_deployment_that_does_not_fit_when_idle_names_the_worst_container()
    {
        RunResult result = Quiet with
        {
            MemoryShortages = [new MemoryShortage("validator-container-1", 477_000_000, 384_000_000),
                new MemoryShortage("slim-container-1", 200_000_000, 192_000_000)],
            Finality = Distribution.Empty,
            Throughput = Quiet.Throughput with { CommittedTps = 0 },
        };
        var verdict = Verdict.Of(result, Plain);

        Assert.Equal(
            "option-b-lan does not fit its memory: 2 of 14 containers need more memory than the limit before the first transaction; validator-container-1 needs 477 MB and has 384 MB.",
            verdict.Sentence);
        Assert.False(verdict.Holds);
    }

    [Fact]
    public void A_container_killed_for_its_memory_does_not_fit_under_load()
    {
        RunResult result = Quiet with
        {
            Containers = [Quiet.Containers[0] with { MemoryKills = 2 }, .. Quiet.Containers.Skip(1)],
            Throughput = Quiet.Throughput with { OfferedTps = 200_000, CommittedTps = 120_000 },
        };
        var verdict = Verdict.Of(result, Plain);

        Assert.Equal(
            "option-b-lan does not fit under load: 1 of 14 containers exceeded the memory limit and was killed (2 kills). It committed 120K of the 200K TPS offered.",
            verdict.Sentence);
        Assert.False(verdict.Holds);
        var taken = new MemoryFault(Duration.Zero, "validator-1", new ByteCount(1), Duration.FromSeconds(1), null, null);
        Assert.StartsWith("option-b-lan does not fit while faults take memory: 1 of 14 containers exceeded",
            Verdict.Of(result, Plain with { Faults = [taken] }).Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_safety_violation_comes_first()
    {
        RunResult result = Quiet with
        {
            Safety = new SafetyFigures(["no loss"], ["Batch business-1/1/7 was acknowledged and is not in the log", "b"]),
            Containers = [Quiet.Containers[0] with { MemoryKills = 2 }],
            MemoryShortages = [new MemoryShortage("x", 2, 1)],
        };
        var verdict = Verdict.Of(result, Plain);

        Assert.Equal(
            "option-b-lan violated safety: Batch business-1/1/7 was acknowledged and is not in the log. The report lists one more violation.",
            verdict.Sentence);
        Assert.StartsWith("Exit code 4; seed 42 replays it.", verdict.Beneath, StringComparison.Ordinal);
        Assert.False(verdict.Holds);
    }

    [Fact]
    public void A_partial_run_says_so_first()
    {
        var verdict = Verdict.Of(Quiet with { Partial = true, Wall = Quiet.Wall with { VirtualSeconds = 12.3 } }, Plain);

        Assert.StartsWith("The run was cut short after 12.3 s. option-b-lan sustained", verdict.Sentence, StringComparison.Ordinal);
        Assert.False(verdict.Holds);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5.4)]
    public void A_run_stopped_before_anything_became_final_does_not_judge_the_plan(double seconds)
    {
        RunResult result = Quiet with
        {
            Partial = true,
            Wall = Quiet.Wall with { VirtualSeconds = seconds },
            Throughput = Quiet.Throughput with { CommittedTps = 0 },
            Finality = Distribution.Empty,
        };

        Assert.Equal("The run was interrupted before anything could be measured.", Verdict.Of(result, Plain).Sentence);
    }

    [Fact]
    public void A_partial_run_that_is_behind_its_load_leaves_the_plan_undecided()
    {
        RunResult result = Quiet with
        {
            Partial = true,
            Wall = Quiet.Wall with { VirtualSeconds = null },
            Timeline = [.. Quiet.Timeline.Take(12)],
            Throughput = Quiet.Throughput with { OfferedTps = 200_000, CommittedTps = 100_000 },
        };

        Assert.StartsWith("The run was cut short after 12 s. option-b-lan committed 100K (50 %) of the 200K TPS offered",
            Verdict.Of(result, Plain).Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_without_load_measured_nothing()
    {
        RunResult result =
            Quiet with
            {
                Throughput = Quiet.Throughput with
                {
                    OfferedTps = 0,
                    AdmittedTps = 0,
                    CommittedTps = 0,
                    Submitted = 0,
                    Admitted = 0,
                    Final = 0,
                    Committed = 0,
                },
                Finality = Distribution.Empty,
            };

        Assert.Equal("option-b-lan was offered no load, so nothing was measured.", Verdict.Of(result, Plain).Sentence);
    }

    [Fact]
    public void A_run_that_committed_nothing_names_the_missing_leader()
    {
        RunResult result = Quiet with
        {
            Throughput = Quiet.Throughput with { CommittedTps = 0, Final = 0 },
            Finality = Distribution.Empty,
            Consensus = Quiet.Consensus with { LeaderlessMs = 30_000 },
        };

        Assert.Equal("option-b-lan did not sustain its load. It committed none of the 183K TPS offered on average (the target is 200K TPS), "
            + "because no quorum followed a leader for 30 s.",
            Verdict.Of(result, Plain).Sentence);
    }

    [Fact]
    public void An_inline_deployment_is_named_after_its_scenario()
    {
        ExperimentDefinition experiment = Plain with { Name = "first", Deployment = Plain.Deployment with { Name = "inline" } };

        Assert.StartsWith("first sustained", Verdict.Of(Quiet, experiment).Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_result_without_checked_properties_says_that_safety_was_not_checked() =>
        Assert.Contains("Safety was not checked.", Verdict.Of(Quiet with { Safety = new SafetyFigures([], []) }, Plain).Beneath,
            StringComparison.Ordinal);

    [Fact]
    public void Rejected_transactions_are_reported_and_do_not_count_as_lost() =>
        Assert.EndsWith("It rejected 1,200 of 6.25M transactions.",
            Verdict.Of(Quiet with { Throughput = Quiet.Throughput with { Rejected = 1_200 } }, Plain).Sentence, StringComparison.Ordinal);

    [Fact]
    public void A_lost_quorum_is_the_reason_rather_than_the_busiest_disk()
    {
        RunResult result = LostQuorum();
        var verdict = Verdict.Of(SampleResult.Evaluated(result, Lenient), Lenient);

        Assert.StartsWith(
            "option-b-lan did not sustain its load. It committed 100 (25 %) of the 400 TPS offered, because nothing was committed for 22 s of 30 s (validator-2 crashed, and no leader had a quorum).",
            verdict.Sentence, StringComparison.Ordinal);
        Assert.Contains("8,800 of 11,800 were not final when the run ended", verdict.Sentence, StringComparison.Ordinal);
        Assert.StartsWith("Its one threshold holds, but it does not check whether the load is sustained.", verdict.Beneath,
            StringComparison.Ordinal);
        Assert.DoesNotContain("disk", verdict.Sentence + verdict.Beneath, StringComparison.Ordinal);
        Assert.False(verdict.Holds);
    }

    [Fact]
    public void Several_simultaneous_faults_are_not_reported_as_a_single_one()
    {
        RunResult result = LostQuorum();
        FaultSpan first = result.Faults[0];
        result =
            result with { Faults = [first, first with { Text = "validator-9 crashed" }, first with { Text = "validator-10 crashed" }] };

        Assert.Contains($"{first.Text} with two more faults at the same time, and no leader had a quorum",
            Verdict.Of(result, Plain).Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void An_entry_node_that_was_cut_off_is_the_reason()
    {
        RunResult result =
            LostQuorum() with { Standstills = [], Elections = [], Faults = [new FaultSpan("business-2 cut off", 9_000, 36_000)] };

        Assert.Contains("because a fault was in force (business-2 cut off) and 8,800 transactions were still in flight.", Verdict.Of(result, Plain).Sentence,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Commits_beyond_the_offered_load_were_due_before_the_window()
    {
        RunResult result = Quiet with { Throughput = Quiet.Throughput with { OfferedTps = 1_000, CommittedTps = 1_300 } };

        Assert.Contains("sustained 1.3K TPS (more than the 1.0K offered, because some were due before the window and committed in it)",
            Verdict.Of(result, Plain).Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void Thresholds_of_a_cancelled_run_are_undecided_with_the_exit_code_of_a_cancellation()
    {
        ExperimentDefinition experiment = SampleResult.With(new Threshold("lost == 0", "lost", "==", 0));
        RunResult stopped = SampleResult.Evaluated(Quiet with { Partial = true, Wall = Quiet.Wall with { VirtualSeconds = 12.3 } },
            experiment);

        Assert.True(Assert.Single(stopped.Thresholds).Undecided);
        Assert.Contains("undecided, because the run was stopped (exit code 130)", Verdict.Of(stopped, experiment).Beneath,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(270, "option-b-lan sustained 150K TPS (less than the 200K offered, because some became final after the window)")]
    [InlineData(9_000, "option-b-lan did not sustain its load. It committed 150K (75 %) of the 200K TPS offered")]
    public void A_load_that_rises_until_the_window_ends_is_carried_unless_a_queue_grew(double longestMs, string sentence)
    {
        RunResult result = Quiet with
        {
            Throughput = Quiet.Throughput with { OfferedTps = 200_000, CommittedTps = 150_000, Rejected = 0, Abandoned = 0 },
            Finality = Quiet.Finality with { Count = 6_000_000, Unfinished = 0, P50 = 250, Max = longestMs },
        };
        Assert.StartsWith(sentence, Verdict.Of(result, Plain).Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_difference_that_rounding_hides_is_not_explained()
    {
        RunResult result = Quiet with { Throughput = Quiet.Throughput with { OfferedTps = 19_900, CommittedTps = 20_400 } };

        Assert.Contains("sustained 20K TPS and lost", Verdict.Of(result, Plain).Sentence, StringComparison.Ordinal);
        Assert.Equal("20K TPS committed, as many as were offered", Findings.Throughput(result));
    }

    [Theory]
    [InlineData(168, 168, true)]
    [InlineData(168, 250, false)]
    [InlineData(0, 168, false)]
    public void Waiting_for_the_first_leader_is_no_overload_unless_later_transactions_waited_longer(
        double stoodInWindowMs, double longestMs, bool isCarried)
    {
        RunResult result = Quiet with
        {
            Throughput = Quiet.Throughput with { OfferedTps = 5_000, CommittedTps = 4_800, Rejected = 0, Abandoned = 0 },
            Finality = Quiet.Finality with { Count = 5_000, Unfinished = 0, P50 = 49, Max = longestMs },
            Consensus = Quiet.Consensus with { StandstillMs = stoodInWindowMs, LongestStandstillMs = stoodInWindowMs },
            Standstills = [new StandstillSpan(0, 168)],
            Elections = [new ElectionRow(0, 160, 160, 1, NodeId.Validator(1))],
            Faults = [],
        };
        Assert.StartsWith(isCarried ? "option-b-lan sustained" : "option-b-lan did not sustain its load.", Verdict.Of(result, Plain).Sentence, StringComparison.Ordinal);
    }

    private static ExperimentDefinition Lenient => SampleResult.With(new Threshold("lost == 0", "lost", "==", 0));

    private static RunResult LostQuorum() => Quiet with
    {
        Throughput = Quiet.Throughput with
        {
            OfferedTps = 400,
            CommittedTps = 100,
            Submitted = 12_000,
            Admitted = 12_000,
            Final = 3_200,
            InFlight = 8_800,
            Rejected = 0,
        },
        Finality = new Distribution(3_000, 9, 9, 20_000, 21_000, 22_000, 22_000, 22_000) { Unfinished = 8_800, WaitedMs = 22_000 },
        Consensus = Quiet.Consensus with { LeaderlessMs = 22_000, StandstillMs = 22_000, LongestStandstillMs = 22_000 },
        Standstills = [new StandstillSpan(13_995, 36_100)],
        Elections = [new ElectionRow(14_000, 36_100, 22_100, 1, NodeId.None)],
        Faults = [new FaultSpan("validator-2 crashed", 14_000, 36_100)],
        Bottleneck = new Bottleneck("disk", "validator-container-1", 0.02),
    };
}
