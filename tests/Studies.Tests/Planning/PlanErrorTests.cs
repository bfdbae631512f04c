using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Tests.Accuracy;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class PlanErrorTests
{
    private const string Validators = """
        schema: aurigraph.sim/1
        name: validators
        duration: 1s
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 4GB } ] }
        network: ideal
        storage: { engine: memory }
        crypto: { scheme: ed25519 }
        costs: { base: free, verifySignature: { value: 200us, range: [190us, 210us], source: guess } }
        workload: { submitTo: validator, stages: [ { rate: 100/s, for: rest } ] }
        """;

    private static readonly ScenarioReading Reading = ScenarioReader.ReadText(Validators, "validators.yaml");
    private static readonly LoadedScenario Scenario = new("validators.yaml", [], Reading.Experiment!, Reading);

    [Fact]
    public void A_target_that_is_just_met_misses_at_the_low_end_of_the_error_and_in_more_draws()
    {
        var target = new PlanTarget(CeilingLadder.Lowest(Scenario.Experiment)!.Tps * 0.9, []);

        Plan exact = new PlanStudy(Scenario, target) { Ledger = null }.Find();
        Plan plan = new PlanStudy(Scenario, target) { Ledger = ModelErrorTests.Ledger }.Find();

        Assert.Equal(PlanOutcome.AlreadyMet, plan.Outcome);
        Assert.Null(exact.HighestTps);
        Assert.True(plan.Chances!.Reached < exact.Chances!.Reached);
        Assert.Contains(
            TerminalWriter.Lines(PlanReport.Of(
                new PlanAnswer { Scenario = Scenario.Experiment, Rules = PlanRules.Default, First = plan, Designs = [plan] }, "")),
            line => line.Contains("the low end misses the target", StringComparison.Ordinal));
    }

    [Fact]
    public void The_ledger_says_nothing_about_costs_that_are_not_those_of_this_node() => Assert.Null(ErrorLedger.For(Scenario.Experiment));
}
