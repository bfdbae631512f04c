using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;
using static Aurigraph.Studies.Tests.Planning.GivenNeeds;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class OrderTests
{
    private static readonly Needs Shared = Plain with { Organisations = 3, Retention = Duration.FromSeconds(86_400) };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task What_is_bought_is_what_the_written_scenario_has_and_the_bill_adds_up(bool fromList)
    {
        LoadedScenario scenario = Load(Shared);
        PlanRules rules = Kept with { Machines = fromList ? Aws : null, Survive = LossUnit.Organisation };

        Order order = (await new OrderSearch(scenario, Target(20_000), rules, runner: null).FindAsync()).Order!;

        (Plan design, Bill bill) = (order.Design, order.Design.Bill);
        ExperimentDefinition read = DesignFile.Read(scenario, design).Experiment!;
        Assert.Null(order.Shortfall);
        Assert.InRange(order.Assurance.Held, 58, 64);
        Assert.InRange(order.Assurance.Utilisation, 0.2, 0.8);
        Assert.Equal(CeilingLadder.Of(design.Experiment).Select(c => (c.Resource, c.Tps)), CeilingLadder.Of(read).Select(c => (c.Resource, c.Tps)));
        Assert.Equal(bill.Total, Enum.GetValues<BillKind>().Sum(bill.PriceOf), 2);
        Assert.InRange(bill.Lines.Sum(line => line.StoredBytes) / (2 * 20_000 * 314 * 86_400.0), 1, 1.1);
        Assert.All(bill.Lines, line => Assert.True(line.StoredBytes <= 0.8 * line.Bytes));
        Assert.Empty(Tolerance.Indispensable(read));
    }

    [Fact]
    public void A_target_that_packet_loss_forbids_names_the_links_as_the_remedy()
    {
        PlanTarget target = new(20_000, [new Threshold("finality.p95 < 1s", "finality.p95", "<", 1_000)]);
        PlanRules rules = Kept with { IsForOrder = true, Machines = Aws, Fixed = ["consensus.dissemination"] };
        var study = new PlanStudy(Load(Plain with { Regions = 3 }, "consensus.dissemination=leader"), target, rules);

        PlanObstacle obstacle = study.Planner.Find(PlanAim.Recommended, SearchConstants.Headroom).Obstacle!;

        Assert.Equal(Resources.TcpLoss, obstacle.Resource);
        Assert.Contains("state their `loss`", obstacle.Condition, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_traffic_of_a_bill_is_that_of_a_run_with_the_dearest_leader()
    {
        ExperimentDefinition design = Load(Shared, "duration=3s", "workload.arrival=constant", "batching.maxDelay=50ms").Experiment;
        double billed = Billing.Of(design, 1_000, Kept).BytesOf(BillKind.Traffic) / (Bill.HoursPerMonth * 3_600);

        List<double> sent = [];
        for (ulong seed = 1; seed <= 8; seed++)
            sent.Add((await new SimulatedRunner().RunAsync(design with { Seed = seed }, CancellationToken.None)).Traffic!.BetweenZones);

        Assert.InRange(sent.Max() / billed, 0.95, 1.05);
    }

    [Fact]
    public void Validators_checks_and_archives_go_only_on_request()
    {
        LoadedScenario scenario = Load(Shared, "crypto.verify=every-validator", "deployment.containers[0].nodes=2",
            "deployment.containers[1].nodes=2", "deployment.containers[2].nodes=2");
        (int, VerifyAt, bool) With(PlanRules rules)
        {
            ExperimentDefinition e = Cheapest(scenario, 30_000, rules with { Survive = LossUnit.Organisation }).Experiment;
            return (e.FirstMembers.Count(), e.Crypto.Verify, e.Deployment.Containers.Any(DiskFootprint.Archives));
        }

        Assert.Equal((6, VerifyAt.EveryValidator, true), With(Kept));
        Assert.Equal((3, VerifyAt.Ingress, false), With(PlanRules.Default));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_fixed_server_keeps_even_the_figures_that_it_does_not_state(bool fromList)
    {
        LoadedScenario scenario = Load(new Needs(new DraftChoices("own") { Cores = 16, Memory = new ByteCount(32_000_000_000) }) { Servers = 1 });

        Plan plan = Cheapest(scenario, 30_000, Kept with { Fixed = ["deployment.hosts"], Machines = fromList ? Aws : null });

        (ExperimentDefinition now, ExperimentDefinition design) = (scenario.Experiment, plan.Experiment);
        Assert.Null(plan.Obstacle);
        Assert.Equal(now.Deployment.Hosts, design.Deployment.Hosts);
        Assert.Equal((now.Network.Nic, DiskModel.Of(now.Costs), 0), (design.Network.Nic, DiskModel.Of(design.Costs), plan.Bill.Total));
    }

    [Fact]
    public void The_bill_shows_the_disk_that_a_fixed_server_has_even_if_it_is_too_small()
    {
        var needs = new Needs(new DraftChoices("own") { Cores = 16, Memory = new ByteCount(32_000_000_000) })
        {
            Servers = 1,
            Retention = Duration.FromSeconds(30 * 86_400),
        };

        Plan plan = Cheapest(Load(needs, "deployment.hosts[0].disk.size=1TB"), 30_000, Kept with { Fixed = ["deployment.hosts"] });

        Assert.Equal(1e12, plan.Bill.BytesOf(BillKind.Storage));
    }

    [Fact]
    public void The_order_in_the_catalog_has_room_to_take_over_subscribers()
    {
        ExperimentDefinition order = ScenarioReader.ReadClosed("million-aws", []).Experiment!;

        Assert.All(Strain.Of(order, 1e6, LossUnit.Host), strain => Assert.InRange(strain.Use, 0, 0.8));
    }

    [Fact]
    public void A_host_without_nodes_limits_nothing_even_if_its_services_take_all_its_cores()
    {
        ExperimentDefinition order = ScenarioReader.ReadClosed("million-aws", []).Experiment!;
        Host[] hosts = [.. order.Deployment.Hosts.Select(host => host.Id == "gateway-2" ? host with { Cores = 2 } : host)];

        IReadOnlyList<Ceiling> ceilings = CeilingLadder.Of(order with { Deployment = order.Deployment with { Hosts = hosts } });

        Assert.Equal(0, order.Deployment.UsableCores(hosts.Single(host => host.Id == "gateway-2")));
        Assert.InRange(ceilings[0].Tps, 1e6, 2e6);
    }

    [Fact]
    public void A_bought_disk_keeps_no_figure_of_the_old_one_and_its_guesses_are_drawn()
    {
        var disk = DiskSpeed.Of(Rated.Exact(125e6), Rated.Exact(3_000), null, Rated.Exact(1e-3));
        LoadedScenario scenario = Load(Plain);

        ScenarioReading read = DesignFile.Read(scenario, Cheapest(scenario, 5_000, Kept with { Prices = new() { Disks = [(disk, 80)] } }));

        Assert.Equal(disk.Model, DiskModel.Of(read.Experiment!.Costs));
        Assert.Contains(read.Draws!.Inputs, input => input is { Path: "costs.diskReadLatency", Source: "guess" });
    }

    [Fact]
    public async Task A_design_without_enough_margin_is_only_the_nearest_and_a_lower_rate_can_be_ordered()
    {
        LoadedScenario scenario = Load(Plain, "costs.applyPerTransaction=85us");

        PlanAnswer answer = await new OrderSearch(scenario, Target(10_000), Kept, runner: null).FindAsync();

        Assert.False(answer.Order!.Qualifies);
        Assert.Equal(Resources.Apply, answer.Order.Obstacle!.Resource);
        Assert.InRange(answer.HighestOrder!.Target.Tps, 0.6 / 85e-6, 0.8 / 85e-6);
        Assert.True((await new OrderSearch(scenario, answer.HighestOrder.Target, Kept, runner: null).FindAsync()).Order!.Qualifies);
    }
}
