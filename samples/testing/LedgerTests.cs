using Aurigraph.Sim.Testing;
using Xunit;
using Xunit.Sdk;

namespace Ledger.Tests;

public class LedgerTests
{
    [Theory]
    [Scenario("files/*.yaml")]
    public void Every_scenario_is_safe_and_meets_its_thresholds(Scenario scenario) => scenario.Run().AssertPasses();

    [Theory]
    [Scenario("files/failover.yaml", Seeds = [1, 2, 3])]
    public void A_new_leader_takes_over_within_a_second_and_stays(Scenario scenario) => scenario.Run()
        .AssertSafe()
        .AssertHolds("lost == 0", "committedTps > 900/s")
        .AssertEvent("leads in term", from: "2s", to: "3s")
        .AssertNoEvent("leads in term", from: "3s");

    [Fact]
    public void Smaller_batches_are_final_sooner()
    {
        var steady = new Scenario("files/steady.yaml");

        Assert.True(steady.With("batching.maxDelay=2ms").Run().Figure("finality.p95") < steady.Run().Figure("finality.p95"));
    }

    [Fact]
    public void Slow_batches_miss_the_threshold()
    {
        ScenarioRun run = new Scenario("files/steady.yaml").With("batching.maxDelay=200ms").Run();

        Assert.Contains("finality.p95 < 50ms does not hold", Assert.Throws<XunitException>(run.AssertPasses).Message);
    }
}
