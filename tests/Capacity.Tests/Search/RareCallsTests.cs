using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Tests.Search;

public sealed class RareCallsTests
{
    private const double Tps = 1_000;

    private static readonly PlanTarget Target = new(Tps, [new Threshold("finality.p99 < 200ms", "finality.p99", "<", 200)]);

    [Theory]
    [InlineData(0.02, "400ms", 50)]
    [InlineData(0.001, "400ms", 300)]
    [InlineData(1, "10ms", 0)]
    [InlineData(0.02, "1ms", 0)]
    public void A_window_holds_ten_calls_of_a_kind_that_is_both_rare_and_long(double percent, string cpu, double seconds) =>
        Assert.Equal(seconds, RareCalls.SecondsToSee(Mix(percent, cpu), Tps), tolerance: 1);

    [Fact]
    public void Rare_calls_lengthen_a_window_even_without_a_limit_on_finality() =>
        Assert.Equal(50, new PlanTarget(Tps, []).WindowForLongCalls(Mix(0.02, "400ms")).Seconds, tolerance: 1);

    [Theory]
    [InlineData(10, true)]
    [InlineData(19, false)]
    [InlineData(30, false)]
    public void A_limit_fails_if_it_holds_only_because_the_run_met_few_of_its_20_rare_calls(long met, bool fails)
    {
        ExperimentDefinition experiment = Mix(0.02, "400ms");
        RunResult result = SampleRun.At(experiment, Tps, isOverloaded: false);
        result = result with
        {
            Finality = result.Finality with { Count = 100_000 },
            Kinds = [new KindFigures("rare", 0.0002, met / 100.0, result.Finality with { Count = met })],
            FinalityCurve = [new(0, 10), new(99, 150), new(99.5, 300), new(100, 420)],
        };

        Assert.Equal(fails, RareCalls.HiddenFailure(experiment, result, Target) is not null);
    }

    private static ExperimentDefinition Mix(double percent, string cpu) => SampleRun.Network(1, FormattableString.Invariant(
        $"workload.mix=[{{name: pay, share: {100 - percent}%}}, {{name: rare, share: {percent}%, cpu: {cpu}}}]"));
}
