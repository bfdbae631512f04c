using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Tests.Planning;

/// <summary>With a single bottleneck the plan follows from its closed form.</summary>
public sealed class PlannerTests
{
    private const string Free = """
        deployment:
          containers:
            - { role: validator, count: 3, nodes: 1, cores: 8, memory: 16GB }
            - { role: business, count: 2, nodes: 1, cores: 4, memory: 16GB }

        """;

    [Fact]
    public void Cores_per_container_are_rate_times_check_cost_over_containers()
    {
        Plan plan = PlanFor(Free + "network: ideal\ncosts: { base: free, verifySignature: 100us }\nmempool: { maxBytes: 100MB }", 170_000);
        Assert.Equal(PlanOutcome.Reached, plan.Outcome);
        Assert.Equal("deployment.containers[1].cores: 4 -> 9", Assert.Single(plan.Changes).ToString());
    }

    [Fact]
    public void The_plan_chooses_the_smallest_NIC_class_that_carries_the_copies()
    {
        Plan plan = PlanFor(Free +
            "network: { nic: 1Gbps, default: { latency: 0.25ms } }\ncrypto: { scheme: none }\ncosts: free\nmempool: { maxBytes: 100MB }",
            400_000);
        Assert.Equal("network.nic: 1Gbps -> 10Gbps", Assert.Single(plan.Changes).ToString());
    }

    [Fact]
    public void Free_settings_are_proposed_before_hardware()
    {
        Plan plan = PlanFor(Free +
            "network: { nic: 1Gbps, default: { latency: 0.25ms } }\ncrypto: { scheme: none }\ncosts: free\nconsensus: { dissemination: leader }\nmempool: { maxBytes: 100MB }", 38_000);
        Assert.Equal(PlanOutcome.AlreadyMet, plan.Outcome);
        plan = PlanFor(Free +
            "network: { nic: 1Gbps, default: { latency: 0.25ms } }\ncrypto: { scheme: none }\ncosts: free\nconsensus: { dissemination: leader }\nmempool: { maxBytes: 100MB }",
            300_000);
        Assert.Equal("consensus.dissemination: leader -> parallel", Assert.Single(plan.Changes).ToString());
        Assert.Equal(plan.PriceNow, plan.PricePlanned);
    }

    [Fact]
    public void The_plan_chooses_the_smallest_disk_class_that_carries_the_writes()
    {
        Plan plan = PlanFor(Free +
            "network: ideal\ncrypto: { scheme: none }\ncosts: { base: free, diskBandwidth: 500MB/s }\nstorage: { engine: memory }\nmempool: { maxBytes: 500MB }",
            5_000_000);
        Assert.Equal(PriceTable.Reference.Disks[1].Speed.Model, DiskModel.Of(plan.Experiment.Costs));
        Assert.All(plan.Changes, change => Assert.StartsWith("costs.disk", change.Path, StringComparison.Ordinal));
    }

    [Fact]
    public void Applying_in_log_order_rules_a_target_out_unless_there_are_more_lanes()
    {
        Plan plan = PlanFor(Free +
            "network: ideal\ncrypto: { scheme: none }\ncosts: { base: free, applyPerTransaction: 4us }\nmempool: { maxBytes: 500MB }",
            1_000_000);
        Assert.Equal(PlanOutcome.Forbidden, plan.Outcome);
        Assert.Empty(plan.Changes);
        Assert.Equal("applying", plan.Obstacle!.Law);
        Assert.Equal(250_000, plan.Obstacle.Limit, 1.0);
        Assert.Contains("node.applyParallelism: 1 -> 4", plan.Obstacle.Condition, StringComparison.Ordinal);
    }

    [Fact]
    public void A_finality_limit_below_the_minimum_rules_a_target_out()
    {
        ExperimentDefinition experiment =
            Given.Experiment(Free + "network: { nic: 10Gbps, default: { latency: 45ms } }\ncrypto: { scheme: none }\ncosts: free");
        Plan plan = new Planner(experiment, [3, 2],
            new PlanTarget(1000, [new Threshold("finality.p95 < 150ms", "finality.p95", "<", 150)])).Find();
        Assert.Equal(PlanOutcome.Forbidden, plan.Outcome);
        Assert.Equal("finality", plan.Obstacle!.Law);
        Assert.Contains("4 x 45 ms one-way latency", plan.Obstacle.Formula, StringComparison.Ordinal);
    }

    [Fact]
    public void A_finality_limit_above_the_minimum_is_met_by_closing_batches_earlier()
    {
        ExperimentDefinition experiment = Given.Experiment(Free +
            "network: { nic: 10Gbps, default: { latency: 1ms } }\ncrypto: { scheme: none }\ncosts: free\nbatching: { maxDelay: 50ms }");
        Plan plan = new Planner(experiment, [3, 2],
            new PlanTarget(1000, [new Threshold("finality.p95 < 20ms", "finality.p95", "<", 20)])).Find();
        Assert.Equal("batching.maxDelay: 50ms -> 10ms", Assert.Single(plan.Changes).ToString());
    }

    [Fact]
    public void The_plan_adds_missing_memory()
    {
        Plan plan = PlanFor("""
            deployment:
              containers:
                - { role: validator, count: 3, nodes: 1, cores: 8, memory: 100MB }
                - { role: business, count: 2, nodes: 1, cores: 4, memory: 16GB }
            network: ideal
            crypto: { scheme: none }
            costs: free
            """, 1000);
        Assert.Equal(Resources.Memory, plan.Now[0].Resource);
        Assert.Equal(0, plan.Now[0].Tps);
        Assert.StartsWith("deployment.containers[0].memory: 100MB -> ", Assert.Single(plan.Changes).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_highest_rate_is_just_below_the_limit_that_cannot_be_bought()
    {
        var planner = new Planner(Given.Experiment(Free +
            "network: ideal\ncrypto: { scheme: none }\ncosts: { base: free, applyPerTransaction: 4us }"), [3, 2], new PlanTarget(1e6, []));
        Assert.InRange(planner.HighestRate(planner.Find(PlanAim.Cheapest, SearchConstants.Headroom))!.Value, 215_000, 250_000 / 1.05);
    }

    [Fact]
    public void A_larger_cache_that_fits_costs_nothing()
    {
        Plan plan = PlanFor(Free + "storage: { cache: 64MB }\ncosts: { diskBandwidth: 125MB/s, diskReadIops: 3K/s }", 5_000);
        Assert.All(plan.Changes, c => Assert.EndsWith(".storage.cache", c.Path, StringComparison.Ordinal));
        Assert.Equal((PlanOutcome.Reached, plan.PriceNow), (plan.Outcome, plan.PricePlanned));
    }

    private static Plan PlanFor(string scenario, double tps) =>
        new Planner(Given.Experiment(scenario), [3, 2], new PlanTarget(tps, [])).Find();
}
