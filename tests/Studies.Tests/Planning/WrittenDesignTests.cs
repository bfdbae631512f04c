using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class WrittenDesignTests
{
    private const string Plain = """
        schema: aurigraph.sim/1
        name: plain
        warmup: 1s
        duration: 2s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 4, memory: 2GB }
            - { role: business, count: 6, cores: 4, memory: 2GB }
        workload: { stages: [ { rate: 1K/s, for: rest } ] }
        """;

    [Theory]
    [InlineData("", "deployment.process=node")]
    [InlineData("", "workload.arrival={rates: [1, 2, 3]}")]
    [InlineData("", "network.links=[{from: business-6, to: validator-1, latency: 1ms}]")]
    [InlineData("", "faults=[{at: 1s, crash: business-6}]")]
    [InlineData("", "workload.submitTo=leader")]
    [InlineData("", "deployment.hosts=[{id: a, cores: 8, memory: 64GB, smtYield: 0.6}]", "deployment.containers[*].host=a")]
    [InlineData("deployment.containers[*].cores", "deployment.hosts=[{id: a, cores: 8, memory: 64GB}]", "deployment.containers[*].host=a")]
    public void A_design_is_a_valid_scenario_with_the_ceilings_that_it_was_found_with(string fixedKey, params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Plain, "plain.yaml", overrides);
        Assert.Empty(reading.Errors);
        var rules = new PlanRules { Survive = LossUnit.Node, Fixed = fixedKey.Length > 0 ? [fixedKey] : [] };
        var study = new PlanStudy(new LoadedScenario("plain.yaml", overrides, reading.Experiment!, reading),
            new PlanTarget(9_000, []), rules);
        Plan plan = study.Planner.Find(PlanAim.Cheapest, SearchConstants.Headroom);

        Assert.Equal(PlanOutcome.Reached, plan.Outcome);
        Assert.Equal(plan.Planned.Select(c => (c.Resource, c.Tps)),
            CeilingLadder.Of(study.Read(plan).Experiment!).Select(c => (c.Resource, c.Tps)));
    }
}
