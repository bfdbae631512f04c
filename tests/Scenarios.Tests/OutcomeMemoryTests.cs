using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

public sealed class OutcomeMemoryTests
{
    [Theory]
    [InlineData("million")]
    [InlineData("million-aws")]
    public void The_designs_for_a_million_keep_ten_seconds_of_outcomes_beside_a_full_mempool(string design)
    {
        ScenarioReading reading = ScenarioReader.Read(design, []);
        ExperimentDefinition experiment = reading.Experiment!;

        var budget = ProcessBudget.Of(experiment, [NodeId.Business(1)]);

        Assert.InRange(budget.KeptOutcomes, 10_000_000, 12_000_000);
        Assert.True(budget.OpenTransactions * 314 >= experiment.Mempool.MaxBytes.Bytes);
        Assert.DoesNotContain(reading.Warnings, warning => warning.Code.StartsWith("memory.", StringComparison.Ordinal));
        Assert.Equal(0, ProcessBudget.Of(experiment, [NodeId.Validator(1)]).KeptOutcomes);
    }

    [Fact]
    public void A_node_that_plans_a_low_rate_keeps_a_million() => Assert.InRange(
        ProcessBudget.Of(Million("workload.stages=[{rate: 100/s, for: rest}]").Experiment!, [NodeId.Business(1)]).KeptOutcomes,
        1_000_000, 2_000_000);

    [Fact]
    public void A_node_without_room_for_ten_seconds_still_starts_and_the_warning_names_its_time()
    {
        ScenarioReading reading = Million("deployment.containers[1].memory=512MB");

        Assert.Null(ProcessBudget.Shortage(reading.Experiment!, reading.Experiment!.Deployment.ContainerOf(NodeId.Business(1))));
        Assert.Matches(@"for [45]\.?\d* s instead of 10 s", reading.Warnings.Single(w => w.Code == "memory.outcomes-short").Text);
    }

    [Fact]
    public void A_simulated_node_holds_outcomes_until_it_has_as_many_as_it_keeps()
    {
        ExperimentDefinition experiment = Million().Experiment!;
        var process = new ProcessFootprint(experiment, experiment.Deployment.ContainerOf(NodeId.Business(1)));
        double Held(double transactions) => process.Advance(new ProcessLoad(1, 1, transactions, 1)).StateBytes;

        double empty = Held(0);

        Assert.Equal(24e6, Held(1e6) - empty);
        Assert.Equal(24.0 * process.Budget.KeptOutcomes, Held(1e9) - empty);
    }

    private static ScenarioReading Million(params string[] overrides) => ScenarioReader.Read("million", overrides);
}
