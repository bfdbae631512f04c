using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;
using static Aurigraph.Studies.Tests.Planning.GivenNeeds;

namespace Aurigraph.Studies.Tests.Planning;

/// <summary>The rules of an experienced engineer, which docs/reference/orders.md lists.</summary>
public sealed class OrderRuleTests
{
    private static readonly Needs Zones = Plain with { Zones = 3 };
    private static readonly Needs Four =
        new(new DraftChoices("four")) { Organisations = 4, Retention = Duration.FromSeconds(365 * 86_400) };

    [Theory]
    [InlineData(4, 1, LossUnit.Host, 300_000)]
    [InlineData(4, 4, LossUnit.Zone, 5_000)]
    [Trait("Category", "slow")]
    public void Validators_are_equal_and_their_number_is_odd(int stated, int zones, LossUnit survive, double tps)
    {
        LoadedScenario scenario = Load(new Needs(new DraftChoices("plain") { Validators = stated }) { Zones = zones });

        Deployment order = Cheapest(scenario, tps, OnAws with { Survive = survive }).Experiment.Deployment;

        Container[] validators = [.. order.Containers.Where(c => c.Role == NodeRole.Validator)];
        Assert.Equal(1, validators.Sum(c => c.Nodes.Count) % 2);
        Assert.Single(validators.Select(c => (c.Cores, c.Memory, order.HostOf(c)!.Machine, order.HostOf(c)!.Disk)).Distinct());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Contracts_get_threads_and_the_cores_for_them(bool fromList)
    {
        LoadedScenario scenario = Load(Plain with { Contract = new Duration(200_000) });

        ExperimentDefinition order = Cheapest(scenario, 50_000, fromList ? OnAws : Kept).Experiment;

        Assert.InRange(order.ApplyParallelism, 11, 64);
        Assert.All(order.Deployment.Containers.Where(c => c.Role != NodeRole.Slim), c => Assert.InRange(c.Cores, 11, 64));
    }

    [Fact]
    public void Three_zones_get_one_equal_machine_each()
    {
        Deployment order = Cheapest(Load(Zones), 50_000, OnAws with { Survive = LossUnit.Zone }).Experiment.Deployment;

        BilledMachine[] machines = [.. BilledMachine.AllOf(order).Where(machine => machine.Containers.Count > 0)];
        Assert.Equal(["zone-1", "zone-2", "zone-3"], machines.Select(machine => machine.Zone));
        Assert.Single(machines.Select(machine => (machine.Host!.Machine, machine.Runs)).Distinct());
    }

    [Fact]
    public void Four_small_organisations_share_cores_and_their_archives_have_volumes_of_their_own()
    {
        Plan plan = Cheapest(Load(Four), 200, OnAws with { Survive = LossUnit.Organisation });

        Deployment order = plan.Experiment.Deployment;
        Assert.Equal(4, order.Nodes(NodeRole.Validator).Count());
        Assert.All(order.Hosts, host => Assert.Equal(2, host.Cores));
        Assert.All(order.Hosts, host => Assert.InRange(order.Containers.Where(c => c.Host == host.Id).Sum(c => c.Cores), 0, 2.001));
        Assert.All(order.Containers.Where(DiskFootprint.Archives), archive => Assert.NotNull(archive.Volume));
        DiskOffer[] logs = [.. plan.Bill.Lines.Where(l => l.Users.Any(c => c.Role == NodeRole.Validator)).Select(l => l.Disk!)];
        Assert.Equal((4, "gp3"), (logs.Length, Assert.Single(logs.Distinct()).Name));
        Assert.InRange(plan.Bill.ArchivePrice / plan.Bill.PriceOf(BillKind.Storage), 0.9, 0.999);
    }

    [Theory]
    [InlineData(200)]
    [InlineData(20_000)]
    public void The_volumes_of_a_machine_are_together_no_faster_than_it_allows(double tps)
    {
        Plan plan = Cheapest(Load(Four, "storage.retention=1d"), tps, OnAws with { Survive = LossUnit.Organisation });

        Deployment order = plan.Experiment.Deployment;
        Assert.Contains(order.Containers, c => c.Volume is not null);
        Assert.All(plan.Bill.Lines.Where(line => line.Type is not null), line =>
        {
            HostDisk[] disks = [line.Machine.Host!.Disk!, .. line.Machine.Containers.Select(c => c.Volume).OfType<HostDisk>()];
            Assert.InRange(disks.Sum(disk => disk.Bandwidth!.Value.BytesPerSecond), 0, line.Type!.VolumeBandwidth.Value);
            Assert.InRange(disks.Sum(disk => disk.ReadIops!.Value), 0, line.Type.VolumeIops.Value);
        });
    }

    [Fact]
    public void Logs_are_on_hard_disks_only_if_nothing_else_is_for_sale()
    {
        MachineType fast = Server("fast", 8, price: 600);
        MachineType store = fast with { Name = "store", Price = 50, Local = fast.Local! with { IsSpinning = true } };
        IEnumerable<string> OfValidators(params MachineType[] types) =>
            Cheapest(Load(Plain), 2_000, Kept with { Machines = new MachineList("list", "EUR", types, []) }).Bill.Lines
                .Where(l => l.Type is not null && l.Machine.Containers.Any(c => c.Role == NodeRole.Validator))
                .Select(l => l.Item).Distinct();

        Assert.Equal(["fast"], OfValidators(store, fast));
        Assert.Equal(["store"], OfValidators(store));
    }

    [Theory]
    [InlineData(1_000, false)]
    [InlineData(20_000, true)]
    public void An_order_names_the_kernel_buffers_that_its_target_needs(double tps, bool needsMore)
    {
        Plan plan = Cheapest(Load(Plain, "network={ default: { latency: 20ms } }", "workload.transactionSize=4KB"), tps, Kept);

        Assert.Equal(needsMore, OrderRisks.Of(plan, Kept).Any(risk => risk.Contains("net.ipv4.tcp_wmem", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(200_000, 0.8, null, false)]
    [InlineData(500_000, 0.8, null, true)]
    [InlineData(500_000, 0.8, LossUnit.Node, true)]
    [InlineData(500_000, 0.5, null, true)]
    [InlineData(500_000, 0.5, LossUnit.Node, false)]
    public void A_summary_warns_of_a_margin_with_which_real_processes_have_failed(double tps, double use, LossUnit? survive, bool warns)
    {
        Plan plan = Cheapest(Load(Plain), 1_000, Kept) with { Target = Target(tps) };

        IEnumerable<string> risks = OrderRisks.Foremost(plan, Kept with { UtilisationMax = use, Survive = survive });

        Assert.Equal(warns, risks.Any(risk => risk.StartsWith("The margin may be too small", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("p95", false)]
    [InlineData("mean", false)]
    [InlineData("p99", true)]
    public void A_summary_warns_of_a_limit_on_finality_beyond_the_95th_percentile(string figure, bool warns)
    {
        var limit = new Threshold($"finality.{figure} < 200ms", $"finality.{figure}", "<", 200);
        Plan plan = Cheapest(Load(Plain), 1_000, Kept) with { Target = new PlanTarget(1_000, [limit]) };

        Assert.Equal(warns, OrderRisks.Foremost(plan, Kept).Any(risk => risk.StartsWith($"The real {figure}", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("seed=1", false)]
    [InlineData("workload.mix=[{ name: issue, share: 100%, records: { creates: 1, size: 1KB } }]", true)]
    public void A_summary_warns_that_real_nodes_with_records_sustain_less(string setting, bool warns)
    {
        Plan plan = Cheapest(Load(Plain, setting), 100, Kept);

        Assert.Equal(warns, OrderRisks.Foremost(plan, Kept).Any(risk => risk.StartsWith("With records", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("100%", true)]
    [InlineData("50%", false)]
    public void A_bill_that_is_mostly_archives_says_if_they_fill_at_the_peak(string meanShare, bool isAtPeak)
    {
        Needs needs = Plain with { Retention = Duration.FromSeconds(365 * 86_400) };

        string said = OrderWords.Dominant(Cheapest(Load(needs, $"workload.meanShare={meanShare}"), 5_000, OnAws), OnAws);

        Assert.Contains("of the bill is the disks of the archives", said, StringComparison.Ordinal);
        Assert.Equal(isAtPeak, said.Contains("set workload.meanShare", StringComparison.Ordinal));
    }

    [Fact]
    public void Disks_that_a_stop_erases_are_the_first_risk_of_an_order_that_allows_them()
    {
        MachineList all = MachineFiles.Read(["aws"], new ListChoices { Allowed = [MachineTrait.ErasedDisks] }, out _)!;
        PlanRules rules = Kept with { Machines = all with { Types = [.. all.Types.Where(type => type.Local is not null)] } };

        Plan plan = Cheapest(Load(Plain), 1_000, rules);

        Assert.StartsWith("Stopping the machines loses the data", OrderRisks.Of(plan, rules).First(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_order_that_survives_a_zone_has_a_gateway_in_each_of_two(bool fromList)
    {
        LoadedScenario scenario = Load(Zones);

        Plan plan = Cheapest(scenario, 5_000, (fromList ? OnAws : Kept) with { Survive = LossUnit.Zone });

        ExperimentDefinition read = DesignFile.Read(scenario, plan).Experiment!;
        Assert.Equal(["zone-1", "zone-2"], read.Deployment.SitedGatewayHosts().Select(host => host.Zone));
        Assert.Empty(Tolerance.Indispensable(read));
        Assert.Equal(2, plan.Bill.Lines.Count(line => line is { Kind: BillKind.Traffic, Machine.Containers.Count: 0, Price: > 0 }));
    }

    [Fact]
    public void A_single_gateway_and_its_zone_can_stop_the_network() =>
        Assert.Equal(["zone-1", "gateway-1"], Tolerance.Indispensable(Cheapest(Load(Zones), 5_000, OnAws).Experiment));

    [Fact]
    public void Gateways_join_two_of_the_servers_that_the_user_has()
    {
        var needs = new Needs(new DraftChoices("own") { Cores = 8, Memory = new ByteCount(16_000_000_000) }) { Servers = 3 };

        Plan plan = Cheapest(Load(needs), 5_000, Kept with { Fixed = ["deployment.hosts"], Survive = LossUnit.Host });

        Assert.Equal(["server-1", "server-2"], plan.Experiment.Deployment.Gateways.Select(gateway => gateway.Host));
        Assert.Equal(0, plan.Bill.Total);
        Assert.StartsWith("You stated no size for the disk of server-", OrderRisks.Of(plan, Kept).First(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_limit_on_finality_that_the_links_rule_out_is_named_with_one_that_can_be_met()
    {
        LoadedScenario scenario = Load(Plain with { Regions = 3 });
        PlanRules rules = OnAws with { IsForOrder = true };
        var target = new PlanTarget(5_000, [new Threshold("finality.p95 < 50ms", "finality.p95", "<", 50)]);

        PlanObstacle obstacle = new PlanStudy(scenario, target, rules).Planner.Find(PlanAim.Recommended, headroom: 0.4).Obstacle!;

        Assert.Equal("finality", obstacle.Resource);
        Assert.Null(new PlanStudy(scenario, obstacle.Slower!, rules).Planner.Find(PlanAim.Recommended, headroom: 0.4).Obstacle);
    }

    [Theory]
    [InlineData(true, 50_000)]
    [InlineData(true, 400_000)]
    [InlineData(false, 400_000)]
    [Trait("Category", "slow")]
    public void The_written_file_is_short_keeps_the_names_of_parts_and_means_the_design(bool fromList, double tps)
    {
        LoadedScenario scenario = Load(Zones with { Retention = Duration.FromSeconds(86_400) });
        Plan plan = Cheapest(scenario, tps, (fromList ? OnAws : Kept) with { Survive = LossUnit.Zone });

        string text = DesignFile.Text(scenario, plan, "recommended", "recommended.yaml");

        Assert.InRange(text.Length, 1_000, tps < 100_000 ? 6_000 : 9_000);
        Assert.All(text.Split('\n').Where(line => !line.StartsWith('#')), line => Assert.InRange(line.Length, 0, 140));
        Assert.Contains("lan-10g", text, StringComparison.Ordinal);
        Assert.DoesNotMatch("threads|writeBuffer|messageConstant", text);
        Assert.Equal(CeilingLadder.Of(plan.Experiment).Select(c => (c.Resource, c.Tps)),
            CeilingLadder.Of(ScenarioReader.ReadText(text, "recommended.yaml").Experiment!).Select(c => (c.Resource, c.Tps)));
    }
}
