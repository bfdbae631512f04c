using Aurigraph.Experiment.Sweeps;
using Aurigraph.Scenarios.Sweeps;

namespace Aurigraph.Scenarios.Tests.Sweeps;

public sealed class SweepReaderTests
{
    [Fact]
    public void A_grid_has_every_combination_with_every_seed()
    {
        SweepPlan plan = Plan("vary: { batching.maxDelay: [2ms, 1s], network: [lan-1g, ideal] }\nseeds: 7..8");

        Assert.Equal(
            ["2 lan-1g 7", "2 lan-1g 8", "2 ideal 7", "2 ideal 8", "1000 lan-1g 7", "1000 lan-1g 8", "1000 ideal 7", "1000 ideal 8"],
            plan.Runs.Select(r => $"{r.Values[0]!.Number} {r.Values[1]!.Text} {r.Seed}"));
    }

    [Fact]
    public void The_overrides_of_a_listed_combination_give_its_scenario()
    {
        SweepPlan plan = Plan("vary: [ { batching.maxDelay: 3ms, batching: { maxTransactions: 7 } }, { network: ideal } ]");

        Assert.Equal(2, plan.Runs.Count);
        Assert.All(plan.Runs, r => Assert.Equal(ScenarioReader.Read("quickstart", plan.Overrides(r)).ResolvedYaml, r.Scenario));
    }

    [Fact]
    public void A_Latin_hypercube_has_one_value_in_each_part_of_each_range()
    {
        SweepPlan plan = Plan("""
            samples: 5
            vary:
              batching.maxDelay: { range: [1ms, 32ms] }
              batching.maxTransactions: { range: [128, 4096] }
            """);

        Assert.Equal([0, 1, 2, 3, 4], plan.Runs.Select(r => (int)Math.Log2(r.Values[0]!.Number!.Value)).Order());
        Assert.Equal([7, 8, 9, 10, 11], plan.Runs.Select(r => (int)Math.Log2(r.Values[1]!.Number!.Value)).Order());
    }

    [Theory]
    [InlineData("[committedTps, finality.p95]", true, false)]
    [InlineData("[min committedTps, max finality.p95]", false, true)]
    public void Rates_are_maximised_and_times_minimised_unless_the_file_says_otherwise(string pareto, bool first, bool second) =>
        Assert.Equal([new("throughput.committedTps", first), new("finality.p95", second)], Plan($"seeds: 1..2\npareto: {pareto}").Pareto);

    [Theory]
    [InlineData("", "the key is missing")]
    [InlineData("vary: {}", "nothing varies")]
    [InlineData("vary: []", "nothing varies")]
    [InlineData("vary: { network: [] }", "the list is empty")]
    [InlineData("seeds: []", "a seed such as")]
    [InlineData("seeds: 5..1", "the lower seed first")]
    [InlineData("seeds: 1..101", "--force")]
    [InlineData("vary: { seed: [1, 2] }", "under `seeds`")]
    [InlineData("vary: { batching.maxDelai: [1ms] }", "maxDelay")]
    [InlineData("vary: { batching.maxDelay: [1s, 1000ms] }", "the same scenario")]
    [InlineData("vary: { network: [ideal], network: [lan-1g] }", "network")]
    [InlineData("vary: { batching: [ { maxDelay: 1ms } ], batching.maxDelay: [2ms, 3ms] }", "also sets this key")]
    [InlineData("vary: [ { workload.stages: [ { rate: 1/s, for: rest } ], 'workload.stages[0].rate': 2/s } ]", "also sets this key")]
    [InlineData("vary: { consensus.heartbeat: [10ms, 2s], consensus.electionTimeout: [1s] }", "heartbeat")]
    [InlineData("vary: { batching.maxDelay: { range: [1ms, 2ms] } }", "needs `samples`")]
    [InlineData("seeds: 1..2\nfigures: [speed]", "not a metric")]
    [InlineData("seeds: 1..2\npareto: [committedTps, min throughput.committedTps]", "listed twice")]
    public void An_empty_or_contradictory_sweep_is_refused_with_its_place(string text, string expected)
    {
        SweepReading reading = Read(text);

        Assert.False(reading.IsValid);
        Assert.Matches($@"sweep.yaml:\d+:\d+.*{expected}", string.Join('\n', reading.Errors));
    }

    [Fact]
    public void Too_many_keys_are_refused_before_any_scenario_is_read() =>
        Assert.Contains("more than 1000 keys vary",
            Assert.Single(Read("vary:\n" + string.Concat(Enumerable.Range(0, 50_000).Select(i => $"  k{i}: [1]\n"))).Errors).Message,
            StringComparison.Ordinal);

    [Fact]
    public void A_long_list_of_seeds_is_refused_with_the_number_of_runs() =>
        Assert.Contains("200,000 runs, more than 100",
            Assert.Single(Read($"seeds: [{string.Join(", ", Enumerable.Range(0, 200_000))}]").Errors).Message, StringComparison.Ordinal);

    [Fact]
    public void Runs_of_a_long_scenario_are_refused_before_they_fill_the_memory()
    {
        string rates = string.Join(", ", Enumerable.Repeat("1.25", 20_000));

        SweepReading reading = SweepReader.ReadText("schema: aurigraph.sim/sweep/1\nname: test\nscenario: quickstart\nseeds: 1..20000\n"
            + $"vary: [{{ workload.arrival: {{ rates: [{rates}] }} }}]", "sweep.yaml", SweepReader.RunsMax);

        Assert.Contains("more than 2,000,000,000 characters", Assert.Single(reading.Errors).Message, StringComparison.Ordinal);
    }

    private static SweepReading Read(string text) =>
        SweepReader.ReadText($"schema: aurigraph.sim/sweep/1\nname: test\nscenario: quickstart\n{text}", "sweep.yaml", 100);

    private static SweepPlan Plan(string text)
    {
        SweepReading reading = Read(text);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading.Plan;
    }
}
