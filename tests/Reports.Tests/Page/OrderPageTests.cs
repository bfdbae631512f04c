using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Tests.Capacity;
using Aurigraph.Reports.Writers;
using Aurigraph.Scenarios;

namespace Aurigraph.Reports.Tests.Page;

public sealed class OrderPageTests
{
    private const string PriceChart = "Price against throughput";

    private static readonly PlanAnswer Answer = SampleDecisions.Searched(SampleStudies.Options).Search!;
    private static readonly Order Ordered = Answer.Order!;

    [Fact]
    public void The_chart_of_prices_is_left_out_if_no_other_load_has_a_price() =>
        Assert.DoesNotContain(PriceChart, Page(Ordered), StringComparison.Ordinal);

    [Fact]
    public void The_chart_of_prices_has_a_line_through_the_other_loads()
    {
        Plan half = Ordered.Design with { Target = new PlanTarget(500_000, []) };

        Assert.Matches($"(?s){PriceChart}.*?<path class=\"line beyond\" d=\"M[^\"]+L", Page(Ordered with { OtherLoads = [half] }));
    }

    [Theory]
    [InlineData("unknown-disk", "an AMD EPYC")]
    [InlineData("skylake-2ghz-ssd", "an Intel Xeon Processor @ 2.00GHz")]
    [InlineData("free", "the cost table free")]
    public void The_cores_are_named_by_their_processor_if_the_cost_table_states_it(string table, string cores)
    {
        CostTable costs = ScenarioReader.Read("quickstart", [$"costs={table}"]).Experiment!.Costs;
        Plan design = Ordered.Design with { Experiment = Ordered.Design.Experiment with { Costs = costs } };

        Assert.Contains(OrderRisks.Of(design, Answer.Rules),
            risk => risk.StartsWith($"The design assumes the cores of {cores}", StringComparison.Ordinal));
    }

    [Fact]
    public void Finality_is_predicted_for_the_percentile_that_the_target_limits()
    {
        Threshold limit = ScenarioReader.Read("quickstart", ["thresholds=[finality.p99 < 300ms]"]).Experiment!.Thresholds[0];
        Order order = Ordered with { Design = Ordered.Design with { Target = new PlanTarget(1_000_000, [limit]) } };

        Assert.Equal(["Finality, p99", "268 ms"], OrderTables.Predictions(order).Rows[1].Take(2));
        Assert.Contains("p99 268 ms", OrderWords.Simulation(order), StringComparison.Ordinal);
    }

    private static string Page(Order order) => HtmlWriter.Page(PlanReport.Of(Answer with { Order = order }, "1M/s"));
}
