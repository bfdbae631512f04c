using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Tests.SteadyStates;

public sealed class RareCallsTests
{
    private static readonly PlanTarget Target = new(250, [new Threshold("finality.p99 < 500ms", "finality.p99", "<", 500)]);

    [Theory]
    [InlineData(0.02, "400ms", true)]
    [InlineData(1, "100ms", true)]
    [InlineData(1, "10ms", false)]
    [InlineData(30, "100ms", false)]
    [InlineData(0.0001, "400ms", false)]
    public void Calls_count_if_they_are_rare_and_long_and_can_break_a_limit(double percent, string cpu, bool counts) =>
        Assert.Equal(counts, RareCalls.Of(Mix(percent, cpu), Target) is not null);

    [Fact]
    public void A_short_call_counts_beside_a_tight_limit() => Assert.NotNull(
        RareCalls.Of(Mix(0.1, "10ms"), new PlanTarget(1_000, [new Threshold("finality.p99 < 15ms", "finality.p99", "<", 15)])));

    [Fact]
    public void A_window_holds_30_calls_even_without_a_limit() =>
        Assert.Equal(150, ProbeLength.Of(Mix(0.02, "400ms"), new PlanTarget(1_000, []), ProbeCare.Usual).Least.Seconds, tolerance: 1);

    [Fact]
    public void Queries_need_a_longer_window_than_a_percentile_because_fewer_of_them_may_fail()
    {
        PlanTarget target = Target with { Tps = 1_000 };

        double withQueries = RareCalls.Of(Mix(0.02, "400ms", "workload.queries.perTransaction=1"), target)!.SecondsToPass;

        Assert.True(withQueries > 5 * RareCalls.Of(Mix(0.02, "400ms"), target)!.SecondsToPass);
    }

    [Fact]
    public void A_probe_that_may_grow_long_has_enough_samples_at_full_load_before_and_in_its_first_window()
    {
        var length = ProbeLength.Of(Mix(0.02, "400ms", "workload.queries.perTransaction=1"), Target, ProbeCare.Usual);

        double secondsPerSample = Math.Min(length.Most.Seconds / SteadinessSeries.SamplesMax, ProbeLength.StepMax.Seconds);
        Assert.True(secondsPerSample > 5 * SteadinessSeries.SliceSeconds);
        // The load rises during the first half of the warm-up.
        Assert.True(length.Warmup.Seconds / 2 > 5 * secondsPerSample);
        Assert.True(length.FirstLook.Seconds > 30 * secondsPerSample);
    }

    [Fact]
    public void A_rough_probe_does_not_wait_for_calls()
    {
        var length = ProbeLength.Of(Mix(0.02, "400ms"), Target, ProbeCare.Rough);

        Assert.Null(length.Calls);
        Assert.InRange(length.Most.Seconds, 1, 60);
    }

    [Theory]
    [InlineData(0.01, 2_000, 0)]
    [InlineData(0.0025, 80, -2)]
    [InlineData(0.0025, 320, -4)]
    [InlineData(0.04, 80, 4)]
    public void The_same_share_is_further_from_its_limit_in_a_longer_window(double share, double seconds, double deviations) =>
        Assert.Equal(deviations, new RareCalls("rare", 0.1, ClusterSeconds: 0.2, 0.01).Excess(share, 0.01, seconds), tolerance: 1e-9);

    private static ExperimentDefinition Mix(double percent, string cpu, params string[] more) => SampleRun.Network(1,
    [
        FormattableString.Invariant(
            $"workload.mix=[{{name: pay, share: {100 - percent}%}}, {{name: rare, share: {percent}%, cpu: {cpu}}}]"),
        .. more,
    ]);
}
