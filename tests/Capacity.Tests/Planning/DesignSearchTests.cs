using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Planning;

public sealed class DesignSearchTests
{
    private static readonly int[] GroupsOfB = [4, 4, 3, 3];
    private static readonly PlanTarget Million = new(1e6, [new Threshold("finality.p95 < 200ms", "finality.p95", "<", 200)]);
    private static readonly PlanRules Container = new() { Survive = LossUnit.Container };

    [Theory]
    [InlineData(PlanAim.SmallestChange)]
    [InlineData(PlanAim.Cheapest)]
    [Trait("Category", "slow")]
    public void The_changes_of_a_design_give_a_scenario_with_its_ceilings_and_its_price(PlanAim aim)
    {
        Plan plan = new Planner(Given.Catalog("option-b"), GroupsOfB, Million, Container).Find(aim, SearchConstants.Headroom);
        ExperimentDefinition read = Given.Catalog("option-b", [.. plan.Changes.Select(c => c.Setting)]);

        Assert.Equal(PlanOutcome.Reached, plan.Outcome);
        Assert.Equal(plan.Planned.Select(c => (c.Resource, c.Tps)), CeilingLadder.Of(read).Select(c => (c.Resource, c.Tps)));
        Assert.Equal(plan.PricePlanned, PriceTable.Reference.Of(read));
        Assert.InRange(plan.AfterLoss!.Tps, 1.049e6, plan.Limit!.Tps);
        Assert.Null(Tolerance.SinglePoint(read, LossUnit.Container));
        Assert.Contains(plan.GivesUp, g => g.EndsWith("instead of 9", StringComparison.Ordinal));
    }

    [Fact]
    public void Without_a_stated_loss_a_design_tolerates_as_much_as_the_scenario()
    {
        ExperimentDefinition design =
            new Planner(Given.Catalog("option-b"), GroupsOfB, new PlanTarget(2_000, [])).Find(PlanAim.Cheapest).Experiment;
        Assert.InRange(Tolerance.OfQuorum(design, LossUnit.Node), 9, int.MaxValue);
        Assert.Null(Tolerance.SinglePoint(design, LossUnit.Container));
    }

    [Theory]
    [InlineData("storage", "storage.")]
    [InlineData("deployment.containers[*].cores", ".cores")]
    [InlineData("deployment.containers[1]", "containers[1]")]
    [InlineData("costs.diskBandwidth", "diskBandwidth")]
    public void A_fixed_key_keeps_its_value(string key, string part)
    {
        Plan Cheapest(params string[] keys) =>
            new Planner(Small("storage: { cache: 64MB }"), [3, 2], new PlanTarget(30_000, []), new PlanRules { Fixed = keys })
                .Find(PlanAim.Cheapest);
        Assert.Contains(Cheapest().Changes, c => c.Path.Contains(part, StringComparison.Ordinal));
        Assert.Equal(PlanOutcome.Reached, Cheapest(key).Outcome);
        Assert.DoesNotContain(Cheapest(key).Changes, c => c.Path.Contains(part, StringComparison.Ordinal));
    }

    [Fact]
    public void A_fixed_key_that_contradicts_the_target_is_named()
    {
        (string, string)? Contradiction(string more, PlanRules rules) => new Planner(Small(more), [3, 2], Million, rules).Contradiction();
        Assert.Equal("batching", Contradiction("batching: { maxDelay: 1s, maxTransactions: 10M, maxBytes: 4GB }\nmempool: { maxBytes: 4GB }",
            new PlanRules { Fixed = ["storage", "batching"] })?.Item1);
        Assert.Equal("workload", Contradiction("", Container with { Fixed = ["storage", "workload"] })?.Item1);
        Assert.Null(Contradiction("", Container with { Fixed = ["storage", "batching"] }));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void The_named_limit_lies_just_above_the_highest_rate()
    {
        var planner = new Planner(Small("storage: { state: disk }"), [3, 2], Million,
            new PlanRules { Fixed = ["storage.state", "deployment.containers[*].memory"] });
        Plan refusal = planner.Find(PlanAim.Cheapest, SearchConstants.Headroom);
        Assert.InRange(refusal.Obstacle!.Limit / planner.HighestRate(refusal)!.Value, 1, 1.25);
    }

    [Fact]
    public void Accounts_on_disk_get_buffers_for_several_intervals_and_a_trial_that_fills_them()
    {
        var rules = new PlanRules { Fixed = ["storage.state"] };
        Plan plan = new Planner(Small("storage: { state: disk }"), [3, 2], Million, rules).Find(PlanAim.Cheapest, SearchConstants.Headroom);
        Assert.Equal(PlanOutcome.Reached, plan.Outcome);

        double seconds = StoreModel.Of(plan.Experiment, plan.Experiment.Deployment.Containers[0]).CheckpointTransactionsMax / Million.Tps;
        Assert.True(seconds > StoreModel.CheckpointInterval.Seconds);
        Assert.InRange(Capacity.SteadyStates.ProbeLength.ForCheckpoints(plan.Experiment, Million.Tps).Seconds, 4 * seconds, 60);
    }

    [Fact]
    public void The_cheapest_design_adds_no_node_that_it_does_not_need()
    {
        var planner = new Planner(Small("    - { role: slim, count: 1, cores: 1, memory: 1GB }"), [3, 2, 1], new PlanTarget(20_000, []),
            new PlanRules { Survive = LossUnit.Node });
        Assert.Single(planner.Find(PlanAim.Cheapest, SearchConstants.Headroom).Experiment.Deployment.Nodes(NodeRole.Slim));
    }

    [Fact]
    public void Designs_come_cheapest_first_and_a_rejected_layout_returns_larger()
    {
        DesignSearch search = new Planner(Small(""), [3, 2], new PlanTarget(30_000, [])).Search(PlanAim.Cheapest, SearchConstants.Headroom);
        List<Plan> plans = [];
        for (int count = 0; count < 12; count++, search.Reject())
            plans.Add(search.Next()!);

        Assert.Equal(plans.Select(plan => plan.PricePlanned).Order(), plans.Select(plan => plan.PricePlanned));
        Plan[] ofFirstLayout = [.. plans.Where(plan => plan.Layouts[0] == plans[0].Layouts[0])];
        Assert.All(ofFirstLayout.Zip(ofFirstLayout[1..]), pair => Assert.True(pair.Second.Highest > pair.First.Highest));
    }

    [Theory]
    [InlineData(2, 1.16, 1.4)]
    [InlineData(5, 3.3, 4)]
    public void Each_failed_simulation_raises_the_load_for_which_all_layouts_are_sized_and_later_ones_raise_it_more(
        int failures, double least, double most)
    {
        DesignSearch search = new Planner(Small(""), [3, 2], new PlanTarget(90_000, [])).Search(PlanAim.Cheapest, SearchConstants.Headroom);
        Plan plan = search.Next()!;
        for (int failed = 0; failed < failures; failed++)
        {
            search.Refute();
            plan = search.Next()!;
        }

        Assert.InRange(plan.Highest / 90_000, least, most);
    }

    [Fact]
    public void A_search_whose_time_is_over_gives_the_best_design_that_it_has_sized()
    {
        Plan plan = new Planner(Small(""), [3, 2], new PlanTarget(200_000, []), new PlanRules { Deadline = new CancellationToken(true) })
            .Find(PlanAim.Cheapest);
        Assert.Equal(PlanOutcome.Reached, plan.Outcome);
        Assert.InRange(plan.Limit!.Tps, 200_000, double.MaxValue);
    }

    /// <summary>The space: business containers, the cores of both roles, and the classes of NIC and disk.</summary>
    [Theory]
    [InlineData(20_000, false, "")]
    [InlineData(60_000, true, "")]
    [InlineData(150_000, false, "crypto: { scheme: none }")]
    [InlineData(30_000, true, "crypto: { verify: every-validator }")]
    [InlineData(45_000, false, "crypto: { scheme: ml-dsa-44 }")]
    public void The_cheapest_design_costs_what_trying_all_finds(double tps, bool survives, string crypto)
    {
        ExperimentDefinition scenario = Small($"storage: {{ state: memory, checkpointInterval: 5s }}\nmempool: {{ maxBytes: 200MB }}\n{crypto}");
        var target = new PlanTarget(tps, []);
        var planner = new Planner(scenario, [3, 2], target, new PlanRules
        {
            Survive = survives ? LossUnit.Container : null,
            Fixed = ["storage", "crypto", "batching", "consensus", "mempool", "deployment.containers[*].memory",
                "deployment.containers[*].nodes", "deployment.containers[0].count"],
        });
        PriceTable prices = PriceTable.Reference;
        IEnumerable<ExperimentDefinition> all =
            from count in Enumerable.Range(2, 5)
            from cores in Enumerable.Range(1, 8)
            from validator in Enumerable.Range(1, 4)
            from nic in prices.Nics.Take(2)
            from disk in prices.Disks.Take(2)
            let shaped = new Design(scenario, [3, 2]).Shaped(i => (i == 0 ? 3 : count, 1))
                .WithContainers(c => c with { Cores = c.Role == NodeRole.Validator ? validator : cores }).Experiment
            select shaped with
            {
                Network = shaped.Network with { Nic = nic.Bandwidth, Window = new ByteCount(32_000_000) },
                Costs = DiskSpeed.In(shaped.Costs, disk.Speed.Model),
                Workload = shaped.Workload with { FailsOver = survives },
            };

        double cheapest = prices.Of(all.OrderBy(prices.Of).First(e => planner.Meets(e, target, 0)));
        Assert.InRange(planner.Find(PlanAim.Cheapest, SearchConstants.Headroom).PricePlanned / cheapest, 0.999, 1.1);
    }

    private static ExperimentDefinition Small(string more) => Given.Experiment("""
        deployment:
          containers:
            - { role: validator, count: 3, cores: 4, memory: 4GB }
            - { role: business, count: 2, cores: 4, memory: 4GB }

        """ + more);
}
