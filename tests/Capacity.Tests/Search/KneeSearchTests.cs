using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using CsCheck;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>The knees of scripted networks.</summary>
public sealed class KneeSearchTests
{
    private static readonly ExperimentDefinition Scenario = SampleRun.Network(0);

    private static readonly ExperimentDefinition WithRareCalls = SampleRun.Network(0, "thresholds=[finality.p99 < 500ms]",
        "workload.mix=[{name: pay, share: 99.98%}, {name: rare, share: 0.02%, cpu: 400ms}]");

    [Fact]
    [Trait("Category", "property")]
    public Task The_search_finds_any_knee_from_any_starting_point() =>
        Gen.Select(Gen.Double[1, 7], Gen.Double[0, 8]).SampleAsync(async (knee, guess) =>
        {
            double capacity = Math.Pow(10, knee);
            KneeBracket found = (await FindAsync(new ScriptedRunner(_ => capacity), Math.Pow(10, guess), 1.02, highest: 1e9)).Bracket;

            Assert.InRange(capacity, found.Sustained!.Value, found.Refused!.Value);
            Assert.True(found.Refused <= found.Sustained * 1.025, $"{found} is wider than 2 %");
        }, iter: 300);

    [Fact]
    public async Task There_is_no_knee_when_even_the_lowest_rate_is_not_sustained()
    {
        FoundKnee found = await FindAsync(new ScriptedRunner(_ => 5), 1_000, lowest: 10);

        Assert.Equal((new KneeBracket(null, 10), "no load passed"), (found.Bracket, found.FallbackReason));
    }

    [Fact]
    public async Task There_is_no_upper_bound_when_the_highest_rate_is_sustained() =>
        Assert.Equal(new KneeBracket(1e6, null), (await FindAsync(new ScriptedRunner(_ => 1e9), 1_000)).Bracket);

    [Theory]
    [InlineData(5_000, 2)]
    [InlineData(4_300, 3)]
    [InlineData(1_200, 3)]
    [InlineData(5_800, 4)]
    public async Task A_network_that_keeps_its_throughput_under_overload_is_measured_in_a_few_runs(double capacity, int runsMax)
    {
        var runner = new ScriptedRunner(_ => capacity) { UnderOverload = _ => capacity };

        FoundKnee found = await FindAsync(runner, 5_000);

        Assert.Null(found.FallbackReason);
        Assert.InRange(found.Bracket.Sustained!.Value, 0.97 * capacity, capacity);
        Assert.InRange(found.Bracket.Refused!.Value, capacity, 1.12 * found.Bracket.Sustained.Value);
        Assert.InRange(runner.Runs, 2, runsMax);
    }

    [Fact]
    public async Task The_throughput_under_overload_leads_a_thorough_search_to_the_knee_in_two_more_probes()
    {
        var runner = new ScriptedRunner(_ => 1_000) { UnderOverload = _ => 1_000 };

        KneeBracket found = (await FindAsync(runner, 1_000, 1.0075, isThorough: true)).Bracket;

        Assert.InRange(1_000, found.Sustained!.Value, found.Refused!.Value);
        Assert.InRange(found.Refused.Value / found.Sustained.Value, 1, 1.01);
        Assert.Equal(3, runner.Runs);
    }

    [Fact]
    [Trait("Category", "property")]
    public Task A_misleading_throughput_under_overload_does_not_change_a_thorough_knee() =>
        Gen.Select(Gen.Double[0, 3_000], Gen.Double[500, 3_000]).SampleAsync(async (throughput, guess) =>
        {
            var runner = new ScriptedRunner(_ => 1_000) { UnderOverload = rate => Math.Min(throughput, rate) };

            KneeBracket found = (await FindAsync(runner, guess, 1.0075, isThorough: true)).Bracket;

            Assert.InRange(1_000, found.Sustained!.Value, found.Refused!.Value);
            Assert.True(found.Refused <= found.Sustained * 1.01, $"{found} is too wide");
        }, iter: 300);

    [Theory]
    [InlineData(0)]
    [InlineData(0.3)]
    [InlineData(0.6)]
    [InlineData(0.85)]
    public async Task A_network_whose_throughput_collapses_is_bisected_and_says_so(double share)
    {
        FoundKnee found = await FindAsync(new ScriptedRunner(_ => 4_000) { UnderOverload = _ => share * 4_000 }, 5_000);

        Assert.Equal("its throughput collapses under overload", found.FallbackReason);
        Assert.InRange(found.Bracket.Sustained!.Value, 4_000 / 1.035, 4_000);
    }

    [Theory]
    [InlineData(0.5)]
    [InlineData(1)]
    public async Task A_load_just_below_the_ceiling_is_confirmed_in_two_probes_whatever_an_overload_commits(double share)
    {
        var runner = new ScriptedRunner(_ => 1_000) { UnderOverload = _ => share * 1_000 };

        FoundKnee found = await ConfirmAsync(runner, 960, ceiling: 1_000);

        Assert.Equal((960, 2), (found.Bracket.Sustained, runner.Runs));
        Assert.Null(found.FallbackReason);
    }

    [Theory]
    [InlineData(300)]
    [InlineData(930)]
    [InlineData(1_200)]
    [InlineData(9_000)]
    public async Task A_confirmation_searches_on_if_the_ceiling_is_wrong(double capacity)
    {
        FoundKnee found = await ConfirmAsync(new ScriptedRunner(_ => capacity), 960, ceiling: 1_000);

        Assert.InRange(found.Bracket.Sustained!.Value, capacity / 1.055, capacity);
    }

    [Fact]
    public async Task A_throughput_that_no_run_sustains_is_not_taken_for_the_knee()
    {
        FoundKnee found = await FindAsync(new ScriptedRunner(_ => 3_000) { UnderOverload = rate => Math.Min(5_000, rate / 1.01) }, 5_000);

        Assert.InRange(found.Bracket.Sustained!.Value, 3_000 / 1.035, 3_000);
    }

    [Fact]
    public async Task A_limit_on_finality_that_fails_first_decides_the_knee()
    {
        static RunResult Late(RunResult result)
        {
            double p95 = result.Throughput.OfferedTps / 100;
            return result with { Thresholds = [new ThresholdOutcome("finality.p95 < 20ms", p95, p95 < 20, false)] };
        }

        FoundKnee found = await FindAsync(new ScriptedRunner(_ => 5_000, Late) { UnderOverload = _ => 5_000 }, 5_000);

        Assert.Equal("it misses the service level before it is overloaded", found.FallbackReason);
        Assert.InRange(found.Bracket.Sustained!.Value, 2_000 / 1.035, 2_000);
    }

    [Theory]
    [InlineData(200, 2)]
    [InlineData(1_000, 2)]
    [InlineData(9_000, 2)]
    [InlineData(200, 1)]
    [InlineData(9_000, 1)]
    public async Task With_rare_calls_the_knee_is_a_range_around_the_load_that_reaches_the_limit(double guess, double power)
    {
        var log = new ProbeLog();

        // 1 % of the transactions are late at 1,000 TPS. That share grows with the square of the load if it takes two calls to delay them.
        FoundKnee found = await FindWithRareCallsAsync(tps => Math.Pow(tps / 1_000, power), guess, log);

        (double low, double high) = (found.Bracket.Sustained!.Value, found.Bracket.Refused!.Value);
        Assert.InRange(1_000, low * 1.1, high);
        Assert.InRange(high, low, 2 * low);
        Assert.Contains("calls of the kind `rare` are too rare", found.Undecided!.Reason, StringComparison.Ordinal);
        Assert.InRange(log.Of(WithRareCalls, 1).Count(tried => tried.Outcome == SteadyOutcome.Undecided), 1, 3);
    }

    [Theory]
    [InlineData(900, 1_850)]
    [InlineData(30_000, 1_850)]
    [InlineData(900, 3_000)]
    [InlineData(30_000, 3_000)]
    public async Task A_wide_stretch_of_undecided_loads_gives_a_range_that_is_little_wider(double guess, double end)
    {
        FoundKnee found = await FindWithRareCallsAsync(tps => tps < 1_000 ? 0.1 : tps < end ? 0.95 : 10, guess, new ProbeLog());

        Assert.InRange(found.Bracket.Sustained!.Value, 1_000 / 1.3, 1_000);
        Assert.InRange(found.Bracket.Refused!.Value, end, 1.3 * end);
    }

    private static Task<FoundKnee> FindWithRareCallsAsync(Func<double, double> percentLateAt, double guess, ProbeLog log)
    {
        RunResult Late(RunResult result) => result with
        {
            Thresholds = [new ThresholdOutcome("finality.p99 < 500ms", 400, true, false)],
            FinalityCurve = [new(0, 10), new(Math.Max(1, 100 - percentLateAt(result.Throughput.OfferedTps)), 500), new(100, 900)],
        };
        var probe = new Trial(new ScriptedRunner(_ => 1e6, Late), WithRareCalls.Thresholds);
        return new KneeSearch(probe, log, KneeSearch.UsualResolution).FindAsync(WithRareCalls, 1, guess, CancellationToken.None);
    }

    private static Task<FoundKnee> ConfirmAsync(ScriptedRunner runner, double load, double ceiling) =>
        new KneeSearch(new Trial(runner, []), new ProbeLog(), KneeSearch.DesignResolution) { Confirms = true, Ceiling = ceiling }
            .FindAsync(Scenario, 1, load, CancellationToken.None);

    private static Task<FoundKnee> FindAsync(ScriptedRunner runner, double guess, double resolution = KneeSearch.UsualResolution,
        double lowest = 1, double highest = 1e6, bool isThorough = false) =>
        new KneeSearch(new Trial(runner, []), new ProbeLog(), resolution)
        {
            Lowest = lowest,
            Highest = highest,
            IsThorough = isThorough,
        }.FindAsync(Scenario, 1, guess, CancellationToken.None);
}
