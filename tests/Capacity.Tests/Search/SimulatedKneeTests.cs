using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>Searches with a known knee: one thread applies a transaction in 200 us and everything else is free, so the knee is at 5,000 a
/// second.</summary>
[Trait("Category", "slow")]
public sealed class SimulatedKneeTests
{
    private const double Known = 5_000;

    [Fact]
    public async Task The_thorough_search_finds_a_known_knee_within_2_percent_and_18_of_20_intervals_contain_it()
    {
        int held = 0;
        for (ulong seed = 1; seed <= 20; seed++)
        {
            // Only the search itself; other tests cover the rest of a study.
            KneeBracket bracket = (await FirstAsync(seed, isThorough: true)).Bracket;
            KneeEstimate knee = KneeIntervals.Of(bracket, [], null);
            Assert.True(Math.Abs(knee.Mid - Known) <= 0.02 * Known, $"seed {seed}: expected a knee of {Known}, found {knee.Mid}");
            held += knee.Low <= Known && Known <= knee.High ? 1 : 0;
        }
        Assert.True(held >= 18, $"the interval contained the knee for {held} of 20 seeds");
    }

    [Fact]
    public async Task A_known_knee_is_measured_up_to_3_percent_too_low_and_every_interval_contains_it()
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            FoundKnee found = await FirstAsync(seed, isThorough: false);
            KneeEstimate knee = KneeIntervals.Of(found.Bracket, [], null);
            Assert.Null(found.FallbackReason);
            Assert.InRange(knee.Mid, 0.97 * Known, Known);
            Assert.InRange(Known, knee.Low, knee.High);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_uncertainty_of_a_quarter_widens_the_interval_by_about_a_quarter(bool asksForSeeds)
    {
        ScenarioReading reading = SampleRun.Reading(200, "costs.applyPerTransaction={value: 200us, uncertainty: 25%}");
        var draws = new DrawStudy(reading.Draws!, new SharedDimensions([reading.Draws!]), 1);
        var settings = new CapacitySettings(DefaultServiceLevel.Standard.Conditions, 5) { SearchesEachSeed = asksForSeeds };

        ScenarioCapacity found = await new ScenarioSearch(new SimulatedRunner(), settings, reading.Experiment!, new ProbeLog(), draws)
            .FindAsync(CancellationToken.None);

        Assert.InRange(found.Knee!.Low, Known / 1.25 / 1.06, Known / 1.1);
        Assert.InRange(found.Knee.High, Known * 1.1, Known * 1.25 * 1.06);
        InputEffect effect = Assert.Single(found.Inputs);
        Assert.Equal("costs.applyPerTransaction", effect.Input);
        Assert.Equal((asksForSeeds, asksForSeeds ? 4 : 0), (effect.IsSimulated, found.OtherSeeds.Count));
        Assert.InRange(effect.KneeWhenDear, Known / 1.25 * 0.96, Known / 1.25 * 1.03);
        Assert.InRange(effect.KneeWhenCheap, Known * 1.25 * 0.96, Known * 1.25 * 1.03);
    }

    [Fact]
    public async Task A_quarter_more_of_the_bottleneck_gives_a_quarter_more_throughput_and_other_resources_give_none()
    {
        var settings = new CapacitySettings(DefaultServiceLevel.Standard.Conditions, 1) { IsThorough = true };

        ScenarioCapacity found = await new ScenarioSearch(new SimulatedRunner(), settings, SampleRun.Network(200), new ProbeLog())
            .FindAsync(CancellationToken.None);

        Assert.Equal("apply", found.Gains[0].Resource);
        Assert.InRange(found.Gains[0].Gain, 0.21, 0.29);
        Assert.All(found.Gains.Skip(1), g => Assert.InRange(g.Gain, -0.03, 0.03));
        Assert.Equal("apply", Assert.Single(found.Limit!.Resources).Resource);
    }

    [Fact]
    public async Task A_bottleneck_that_the_ceilings_show_plainly_is_named_without_an_experiment()
    {
        ScenarioCapacity found = await FindAsync(SampleRun.Network(200), 1);

        Assert.Empty(found.Gains);
        Assert.Equal("apply", Assert.Single(found.Limit!.Resources).Resource);
    }

    [Fact]
    public async Task A_knee_that_no_ceiling_explains_is_simulated_with_other_seeds()
    {
        var search = new ScenarioSearch(
            new ScriptedRunner(_ => Known / 2), new CapacitySettings([], 3), SampleRun.Network(200), new ProbeLog());

        ScenarioCapacity found = await search.FindAsync(CancellationToken.None);

        Assert.Equal([found.Experiment.Seed + 1, found.Experiment.Seed + 2], found.OtherSeeds);
    }

    [Fact]
    public async Task Missing_the_service_level_when_idle_is_a_result()
    {
        ScenarioCapacity found = await FindAsync(SampleRun.Network(200), 1, "finality.p95 < 1ms");

        Assert.Equal(CapacityOutcome.MissesWhenIdle, found.Outcome);
        Assert.Contains("finality.p95 < 1ms fails", found.Remark, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_container_too_small_for_its_process_does_not_fit()
    {
        ScenarioCapacity found = await FindAsync(SampleRun.Network(200, "runtime.base=3GB"), 1);

        Assert.Equal(CapacityOutcome.DoesNotFit, found.Outcome);
        Assert.Contains("its limit is 2000 MB", found.Remark, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scenario_that_fails_at_the_lowest_load_is_rejected_with_the_reason()
    {
        var search = new ScenarioSearch(new ScriptedRunner(_ => 0), new CapacitySettings([], 1), SampleRun.Network(200), new ProbeLog());

        CapacityException refused = await Assert.ThrowsAsync<CapacityException>(() => search.FindAsync(CancellationToken.None));

        Assert.Contains("already fails", refused.Message, StringComparison.Ordinal);
    }

    private static Task<FoundKnee> FirstAsync(ulong seed, bool isThorough) =>
        new DesignJudge(new SimulatedRunner(), new CapacitySettings(DefaultServiceLevel.Standard.Conditions, 1) { IsThorough = isThorough },
            SampleRun.Network(200) with { Seed = seed }, new ProbeLog()).HighestAsync(CancellationToken.None);

    private static Task<ScenarioCapacity> FindAsync(ExperimentDefinition scenario, int seeds,
        string serviceLevel = "finality.p95 < 200ms") =>
        Search(scenario, seeds, serviceLevel).FindAsync(CancellationToken.None);

    private static ScenarioSearch Search(ExperimentDefinition scenario, int seeds, string serviceLevel)
    {
        Assert.Null(ThresholdReader.Read(serviceLevel, out Threshold? condition));
        return new ScenarioSearch(new SimulatedRunner(), new CapacitySettings([condition!], seeds), scenario, new ProbeLog());
    }
}
