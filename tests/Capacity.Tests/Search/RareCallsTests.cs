using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Tests.Search;

public sealed class RareCallsTests
{
    private const double Tps = 1_000;

    private static readonly PlanTarget Target = new(Tps, [new Threshold("finality.p99 < 500ms", "finality.p99", "<", 500)]);

    [Theory]
    [InlineData(0.02, "400ms", 150)]
    [InlineData(0.001, "400ms", 300)]
    [InlineData(1, "10ms", 0)]
    [InlineData(0.02, "1ms", 0)]
    public void A_window_holds_30_calls_of_a_kind_that_is_both_rare_and_long(double percent, string cpu, double seconds) =>
        Assert.Equal(seconds, RareCalls.SecondsToSee(Mix(percent, cpu), Tps), tolerance: 1);

    [Fact]
    public void Rare_calls_lengthen_a_window_even_without_a_limit_on_finality() =>
        Assert.Equal(150, new PlanTarget(Tps, []).WindowForLongCalls(Mix(0.02, "400ms")).Seconds, tolerance: 1);

    [Theory]
    [InlineData(20, 4, false)]
    [InlineData(20, 12, true)]
    [InlineData(8, 4.5, true)]
    [InlineData(50, 12, false)]
    public void A_limit_fails_if_each_call_left_a_long_backlog_however_few_the_run_met(long met, double percentHeldUp, bool fails)
    {
        // The run can expect 20 calls, which without a backlog hold up 4 % of the transactions for 200 ms.
        RunResult result = RunThatMet(met) with { FinalityCurve = [new(0, 10), new(100 - percentHeldUp, 210), new(100, 420)] };

        Assert.Equal(fails, RareCalls.HiddenFailure(Mix(0.02, "400ms"), result, Target) is not null);
    }

    [Fact]
    public void A_run_that_met_no_call_does_not_show_that_a_limit_holds()
    {
        var target = new PlanTarget(Tps, [new Threshold("finality.p99 < 200ms", "finality.p99", "<", 200)]);

        Assert.StartsWith("finality.p99 < 200ms would fail", RareCalls.HiddenFailure(Mix(0.02, "400ms"), RunThatMet(0), target),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("400ms", 1, true)]
    [InlineData("400ms", 0, false)]
    [InlineData("1ms", 1, false)]
    public void No_query_may_fail_beside_rare_and_long_calls(string cpu, long refused, bool fails)
    {
        RunResult result = RunThatMet(30);
        result = result with { Queries = new QueryFigures(Tps, Tps, refused, result.Finality, result.Finality) };

        Assert.Equal(fails, RareCalls.HiddenFailure(Mix(0.02, cpu), result, new PlanTarget(Tps / 2, [])) is not null);
    }

    [Theory]
    [InlineData(1_000, false)]
    [InlineData(3_000, true)]
    public void A_limit_that_only_meeting_calls_break_is_judged_even_if_none_met_in_the_run(double tps, bool fails) =>
        Assert.Equal(fails, RareCalls.HiddenFailure(Mix(0.02, "400ms"), RunThatMet(30), Target with { Tps = tps }) is not null);

    [Theory]
    [InlineData("business", 500, false)]
    [InlineData("business", 2_000, true)]
    [InlineData("validator", 2_000, false)]
    public void Meeting_calls_would_make_queries_fail_sooner_at_a_business_node(string role, double tps, bool fails)
    {
        ExperimentDefinition design = Mix(0.02, "400ms", $"workload.submitTo={role}");
        RunResult result = RunThatMet(30);
        result = result with { Queries = new QueryFigures(tps, tps, 0, result.Finality, result.Finality) };

        Assert.Equal(fails, RareCalls.HiddenFailure(design, result, new PlanTarget(tps, [])) is not null);
    }

    private static RunResult RunThatMet(long calls)
    {
        RunResult result = SampleRun.At(Mix(0.02, "400ms"), Tps, isOverloaded: false);
        return result with
        {
            Finality = result.Finality with { Count = 100_000 },
            FinalityCurve = [new(0, 10), new(100, 15)],
            Kinds = [new KindFigures("rare", 0.0002, calls / 100.0, result.Finality with { Count = calls })],
        };
    }

    private static ExperimentDefinition Mix(double percent, string cpu, params string[] more) => SampleRun.Network(1,
    [
        FormattableString.Invariant(
            $"workload.mix=[{{name: pay, share: {100 - percent}%}}, {{name: rare, share: {percent}%, cpu: {cpu}}}]"),
        .. more,
    ]);
}
