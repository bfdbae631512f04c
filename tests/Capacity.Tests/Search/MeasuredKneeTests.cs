using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>The first knee of scripted networks, whose lowest ceiling is 5,000 a second.</summary>
public sealed class MeasuredKneeTests
{
    private static readonly ExperimentDefinition Network = SampleRun.Network(200);

    [Theory]
    [InlineData(5_000, 2)]
    [InlineData(4_300, 3)]
    [InlineData(1_200, 3)]
    [InlineData(5_800, 4)]
    public async Task A_network_that_keeps_its_throughput_under_overload_is_measured_in_a_few_runs(double capacity, int runsMax)
    {
        var runner = new ScriptedRunner(_ => capacity) { UnderOverload = _ => capacity };

        FirstKnee found = await FirstAsync(runner, Network);

        Assert.Null(found.FallbackReason);
        Assert.InRange(found.Bracket.Sustained!.Value, 0.97 * capacity, capacity);
        Assert.InRange(found.Bracket.Refused!.Value, capacity, 1.12 * found.Bracket.Sustained.Value);
        Assert.InRange(runner.Runs, 2, runsMax);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.3)]
    [InlineData(0.6)]
    [InlineData(0.85)]
    public async Task A_network_whose_throughput_collapses_is_bisected_and_says_so(double share)
    {
        FirstKnee found = await FirstAsync(new ScriptedRunner(_ => 4_000) { UnderOverload = _ => share * 4_000 }, Network);

        Assert.Equal("its throughput collapses under overload", found.FallbackReason);
        Assert.InRange(found.Bracket.Sustained!.Value, 4_000 / 1.035, 4_000);
    }

    [Fact]
    public async Task A_throughput_that_only_short_runs_reach_is_not_taken_for_the_knee()
    {
        // Brief probes are the only runs with this window.
        var runner = new ScriptedRunner(e => e.Duration.Seconds == 8 ? 5_000 : 3_000) { UnderOverload = rate => Math.Min(5_000, rate / 1.05) };

        FirstKnee found = await FirstAsync(runner, Network, finalityMs: 150);

        Assert.StartsWith("a load just below its highest throughput failed", found.FallbackReason, StringComparison.Ordinal);
        Assert.InRange(found.Bracket.Sustained!.Value, 3_000 / 1.035, 3_000);
    }

    [Fact]
    public async Task A_limit_on_finality_that_fails_first_decides_the_knee()
    {
        Threshold limit = new("finality.p95 < 20ms", "finality.p95", "<", 20);
        static RunResult Late(RunResult result)
        {
            double p95 = result.Throughput.OfferedTps / 100;
            return result with { Thresholds = [new ThresholdOutcome("finality.p95 < 20ms", p95, p95 < 20, false)] };
        }

        FirstKnee found = await FirstAsync(new ScriptedRunner(_ => 5_000, Late) { UnderOverload = _ => 5_000 }, Network, limit);

        Assert.Equal("it misses the service level before it is overloaded", found.FallbackReason);
        Assert.InRange(found.Bracket.Sustained!.Value, 2_000 / 1.035, 2_000);
    }

    [Fact]
    public async Task A_network_that_carries_nothing_gets_no_knee()
    {
        FirstKnee found = await FirstAsync(new ScriptedRunner(_ => 0), Network);

        Assert.Null(found.Bracket.Sustained);
        Assert.Equal("no short run passed", found.FallbackReason);
    }

    [Fact]
    public async Task A_load_in_bursts_is_bisected()
    {
        ExperimentDefinition bursty = SampleRun.Network(200, "workload.arrival={ burst: { factor: 2, on: 1s, off: 1s } }");

        Assert.Equal("its load is uneven", (await FirstAsync(new ScriptedRunner(_ => 2_000), bursty)).FallbackReason);
    }

    [Fact]
    public async Task A_network_with_rare_or_slow_work_is_bisected()
    {
        ExperimentDefinition checkpoints = Network with { Storage = Network.Storage with { CheckpointInterval = Duration.FromSeconds(20) } };
        var runner = new ScriptedRunner(_ => 5_000) { UnderOverload = _ => 5_000 };

        Assert.Equal("a short run can miss its pauses or whole checkpoints", (await FirstAsync(runner, checkpoints)).FallbackReason);
        Assert.Equal("its finality takes seconds", (await FirstAsync(runner, Network, finalityMs: 4_000)).FallbackReason);
    }

    private static Task<FirstKnee> FirstAsync(
        IProbeRunner runner, ExperimentDefinition scenario, Threshold? limit = null, double finalityMs = 10) =>
        new ScenarioSearch(runner, new CapacitySettings(limit is null ? [] : [limit], 1), scenario, new ProbeLog())
            .FirstAsync(ShortRuns.Of(scenario, finalityMs), CancellationToken.None);
}
