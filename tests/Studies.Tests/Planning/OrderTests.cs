using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class OrderTests
{
    private static readonly MachineList Aws = MachineFiles.Read(["aws"], out _)!;
    private static readonly PlanRules Kept = new() { Kept = Enum.GetValues<Safeguard>() };
    private static readonly Needs Plain = new(new DraftChoices("plain") { Validators = 3 });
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

        PlanObstacle obstacle = study.Planner.Recommend(Margin.Usual, near: null).Obstacle!;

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
    public void A_bought_disk_keeps_no_figure_of_the_old_one_and_its_guesses_are_drawn()
    {
        var disk = DiskSpeed.Of(Rated.Exact(125e6), Rated.Exact(3_000), null, Rated.Exact(1e-3));
        LoadedScenario scenario = Load(Plain);

        ScenarioReading read = DesignFile.Read(scenario, Cheapest(scenario, 5_000, Kept with { Prices = new() { Disks = [(disk, 80)] } }));

        Assert.Equal(disk.Model, DiskModel.Of(read.Experiment!.Costs));
        Assert.Contains(read.Draws!.Inputs, input => input is { Path: "costs.diskReadLatency", Source: "guess" });
    }

    [Fact]
    public async Task A_design_without_enough_margin_is_only_the_nearest()
    {
        LoadedScenario scenario = Load(Plain, "costs.applyPerTransaction=85us");

        Order order = (await new OrderSearch(scenario, Target(10_000), Kept, runner: null).FindAsync()).Order!;

        Assert.False(order.Qualifies);
        Assert.Equal(Resources.Apply, order.Obstacle!.Resource);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [Trait("Category", "slow")]
    public void Another_machine_on_the_list_never_raises_the_bill_by_more_than_a_twentieth(ulong seed)
    {
        (MachineType[] types, double tps) = Drawn(seed);
        double[] bills =
            [.. Enumerable.Range(2, 3).Select(n => Cheapest(Load(Plain), tps, Kept with { Machines = Aws with { Types = types[..n] } }).Bill.Total)];

        Assert.All(bills.Zip(bills[1..]), pair => Assert.InRange(pair.Second, 1, 1.05 * pair.First));
    }

    [Theory]
    [Trait("Category", "slow")]
    [InlineData(5)]
    [InlineData(6)]
    public void No_drawn_combination_of_all_choices_is_a_tenth_cheaper(ulong seed)
    {
        (MachineType[] types, double tps) = Drawn(seed);
        (LoadedScenario scenario, PlanRules rules) = (Load(Plain), Kept with { IsForOrder = true, Machines = Aws with { Types = types[..3] } });
        var space = new DesignSpace(new Design(scenario.Experiment, scenario.Reading.ContainerGroups), Target(tps), rules);
        var appraisal = new Appraisal(space, space.Target, PlanAim.Recommended, Margin.Usual);
        var generator = new SeededGenerator(seed);
        double found = Cheapest(scenario, tps, rules).Bill.Total;

        IEnumerable<int[]> choices = Enumerable.Range(0, 2_000).Select(_ => space.Sizes.Select(n => (int)generator.NextInt64(Math.Min(n, 8))).ToArray());

        Assert.InRange(found / choices.Select(choice => appraisal.Of(choice, 2 * found)).Where(c => c is { Reaches: true }).Min(c => c!.Price), 0.5, 1.1);
    }

    private static (MachineType[] Types, double Tps) Drawn(ulong seed)
    {
        var generator = new SeededGenerator(seed);
        return ([.. Aws.Types.OrderBy(_ => generator.NextUInt64())], 2_000 + generator.NextInt64(60_000));
    }

    private static PlanTarget Target(double tps) => new(tps, [new Threshold("finality.p95 < 200ms", "finality.p95", "<", 200)]);

    private static Plan Cheapest(LoadedScenario scenario, double tps, PlanRules rules) =>
        new PlanStudy(scenario, Target(tps), rules with { IsForOrder = true }).Planner.Recommend(Margin.Usual, near: null);

    private static LoadedScenario Load(Needs needs, params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(needs.Draft().Text(), "needs.yaml", overrides);
        Assert.Empty(reading.Errors);
        return new LoadedScenario("needs.yaml", overrides, reading.Experiment!, reading);
    }
}
