using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Tests.Accuracy;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class PlanErrorTests
{
    private static readonly LoadedScenario Scenario = RepositoryScenario.Load("samples/quickstart.yaml");

    [Fact]
    public void A_target_that_is_just_met_misses_at_the_low_end_of_the_error_and_in_more_draws()
    {
        var target = new PlanTarget(CeilingLadder.Lowest(Scenario.Experiment)!.Tps * 0.9, []);

        Plan exact = new PlanStudy(Scenario, target) { Ledger = null }.Find();
        Plan plan = new PlanStudy(Scenario, target) { Ledger = ModelErrorTests.Ledger }.Find();

        Assert.Equal(PlanOutcome.AlreadyMet, plan.Outcome);
        Assert.Null(exact.HighestTps);
        Assert.True(plan.Chances!.Reached < exact.Chances!.Reached);
        Assert.Contains(PlanText.Lines("quickstart", "a rate", plan, null),
            line => line.Contains("the low end misses the target", StringComparison.Ordinal));
    }

    [Fact]
    public void The_ledger_says_nothing_about_costs_that_are_not_those_of_this_node() =>
        Assert.Null(ErrorLedger.For(ScenarioReader.Read(Scenario.File, ["costs=free"]).Experiment!));
}
