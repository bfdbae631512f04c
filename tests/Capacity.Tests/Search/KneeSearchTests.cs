using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using CsCheck;

namespace Aurigraph.Capacity.Tests.Search;

public sealed class KneeSearchTests
{
    private static readonly ExperimentDefinition Scenario = SampleRun.Network(200);

    [Fact]
    [Trait("Category", "property")]
    public Task The_search_finds_any_knee_from_any_starting_point() =>
        Gen.Select(Gen.Double[1, 7], Gen.Double[0, 8], Gen.Double[1.01, 3]).SampleAsync(async (knee, guess, step) =>
        {
            double capacity = Math.Pow(10, knee);
            KneeBracket found = await FindAsync(_ => capacity, Math.Pow(10, guess), step, 1, 1e9);

            Assert.InRange(capacity, found.Sustained!.Value, found.Refused!.Value);
            Assert.True(found.Refused <= found.Sustained * 1.025, $"{found} is wider than 2 %");
        }, iter: 300);

    [Fact]
    public async Task There_is_no_knee_when_even_the_lowest_rate_is_not_sustained() =>
        Assert.Equal(new KneeBracket(null, 10), await FindAsync(_ => 5, 1_000, 1.2, 10, 1e6));

    [Fact]
    public async Task There_is_no_upper_bound_when_the_highest_rate_is_sustained() =>
        Assert.Equal(new KneeBracket(1e6, null), await FindAsync(_ => 1e9, 1_000, 1.2, 10, 1e6));

    [Fact]
    public async Task The_search_needs_few_probes_near_the_knee()
    {
        var runner = new ScriptedRunner(_ => 1_000);
        var search = new KneeSearch(new LoadProbe(runner, []), new ProbeLog());

        await search.FindAsync(Scenario, 1, 995, 1.015, 1.02, 1, 1e6, CancellationToken.None);

        Assert.InRange(runner.Runs, 2, 3);
    }

    [Fact]
    public async Task The_throughput_under_overload_leads_to_the_knee_in_two_more_probes()
    {
        ScriptedRunner runner = Committing(1_000);

        KneeBracket found = await FindFinelyAsync(runner, 1_200);

        Assert.InRange(1_000, found.Sustained!.Value, found.Refused!.Value);
        Assert.Equal(3, runner.Runs);
    }

    [Fact]
    [Trait("Category", "property")]
    public Task A_misleading_throughput_under_overload_does_not_change_the_knee() =>
        Gen.Select(Gen.Double[0, 3_000], Gen.Double[500, 3_000]).SampleAsync(async (throughput, guess) =>
        {
            KneeBracket found = await FindFinelyAsync(Committing(throughput), guess);

            Assert.InRange(1_000, found.Sustained!.Value, found.Refused!.Value);
            Assert.True(found.Refused <= found.Sustained * 1.01, $"{found} is too wide");
        }, iter: 300);

    [Fact]
    public async Task Other_seeds_wait_for_runs_to_settle_if_that_decides_the_first_knee()
    {
        var runner = new ScriptedRunner(_ => 5_000,
            r => r.Throughput.OfferedTps > 3_000 ? r with { Steadiness = r.Steadiness! with { SecondHalfP95 = 50 } } : r);

        ScenarioCapacity found = await new ScenarioSearch(runner, new CapacitySettings([], 2), Scenario, new ProbeLog())
            .FindAsync(CancellationToken.None);

        Assert.InRange(found.Knee!.SeedHigh, 2_900, 3_000);
    }

    private static ScriptedRunner Committing(double throughput) =>
        new(_ => 1_000, r => r with { Throughput = r.Throughput with { CommittedTps = Math.Min(throughput, r.Throughput.OfferedTps) } });

    private static Task<KneeBracket> FindFinelyAsync(ScriptedRunner runner, double guess) =>
        new KneeSearch(new LoadProbe(runner, []), new ProbeLog())
            .FindAsync(Scenario, 1, guess, 1.2, 1.0075, 1, 1e6, CancellationToken.None);

    private static Task<KneeBracket> FindAsync(Func<ExperimentDefinition, double> capacity, double guess, double step,
        double lowest, double highest) =>
        new KneeSearch(new LoadProbe(new ScriptedRunner(capacity), []), new ProbeLog())
            .FindAsync(Scenario, 1, guess, step, 1.02, lowest, highest, CancellationToken.None);
}
