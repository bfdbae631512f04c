using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Fuzzing.Tests;

public sealed class RandomScenarioTests
{
    [Fact]
    public void Every_seed_draws_a_valid_scenario() =>
        Assert.Equal([], DrawnSeeds.Simulated.Concat(DrawnSeeds.Live).SelectMany(r => r.Errors).Select(e => e.ToString()));

    [Fact]
    public void A_seed_with_very_large_hosts_draws_a_valid_scenario() =>
        Assert.Equal([], RandomScenario.Read(102_868).Errors.Select(e => e.ToString()));

    [Fact]
    [Trait("Category", "slow")]
    public void A_few_seeds_have_queries_and_pass()
    {
        ScenarioReading[] querying = [.. Enumerable.Range(1, 400).Select(seed => RandomScenario.Read((ulong)seed))
            .Where(reading => reading.Experiment!.Workload.QueriesPerTransaction > 0)];

        Assert.InRange(querying.Length, 8, 40);
        Assert.All(querying, reading => Assert.Null(SeedRun.Execute(reading.Experiment!.Seed, reading, CancellationToken.None).Finding));
    }

    [Fact]
    public void Drawn_faults_are_written_out() => Assert.All(DrawnSeeds.Simulated.Take(100), reading =>
    {
        Assert.DoesNotContain("chaos", reading.OwnYaml, StringComparison.Ordinal);
        Assert.Equal(reading.ResolvedYaml, ScenarioReader.ReadText(reading.OwnYaml, "again.yaml").ResolvedYaml);
    });

    [Fact]
    public void No_drawn_container_lacks_memory_before_the_load() =>
        Assert.All(DrawnSeeds.Simulated, reading => Assert.Empty(LiveSupport.MemoryShortages(reading.Experiment!)));

    [Fact]
    public void Real_processes_can_run_the_scenarios_that_are_drawn_for_them() => Assert.All(DrawnSeeds.Live, reading =>
    {
        Assert.Empty(LiveSupport.Faults(reading.Experiment!, inProcess: false));
        Assert.Empty(LiveSupport.MemoryShortages(reading.Experiment!));
        Assert.Equal(1, reading.Experiment!.Live.Slowdown);
    });
}
