using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;
using static Aurigraph.Studies.Tests.Planning.GivenNeeds;

namespace Aurigraph.Studies.Tests.Planning;

/// <summary>A search changes the design, and never the need.</summary>
public sealed class KeptNeedTests
{
    private const string Netting = "workload.mix=[{name: payment, share: 99.997%}, {name: netting, share: 0.003%, cpu: 1s}]";

    private static readonly Threshold P99 = new("finality.p99 < 200ms", "finality.p99", "<", 200);

    [Fact]
    public void Every_key_belongs_to_the_need_or_to_the_design()
    {
        IReadOnlyList<string> keys = ScenarioKeyTable.Paths;
        bool IsGroup(string key) => keys.Any(other => other.StartsWith($"{key}.", StringComparison.Ordinal));

        Assert.DoesNotContain(keys, key => !IsGroup(key) && KeyRoles.Of(key) is null);
    }

    [Fact]
    public void A_search_can_change_no_key_of_the_need_but_those_that_the_user_can_release()
    {
        LoadedScenario scenario = Load(Plain);
        IEnumerable<string> searched = DesignKey.AllOf(new Design(scenario.Experiment, scenario.Reading.ContainerGroups))
            .Select(key => PlanRules.WithoutIndexes(key.Path)).Distinct();

        Assert.Equal(["deployment.containers[].follow", "crypto.verify"], searched.Where(key => KeyRoles.Of(key) != KeyRole.Design));
        Assert.Throws<InvalidOperationException>(() => DesignFile.Changed(scenario, [new PlanChange("storage.accountSize", "8KB", "16B")]));
    }

    [Fact]
    public void An_order_with_balances_in_memory_has_room_for_the_whole_accounts()
    {
        LoadedScenario records = Load(Plain, "storage={state: disk, accountSize: 8KB}", "workload.accounts.count=20M");

        Plan order = Cheapest(records, 20_000, OnAws);

        Assert.False(order.Experiment.Storage.IsOnDisk);
        Assert.All(order.Bill.Lines.Where(line => line.Users.Any(c => c.Role != NodeRole.Slim)), disk => Assert.True(disk.Bytes > 160e9));
        Assert.Contains(order.GivesUp, loss => loss.Contains("can use only the balance", StringComparison.Ordinal));
        Assert.Contains(DesignFile.Read(records, order).Warnings, warning => warning.Code == "memory.balances-only");
    }

    [Theory]
    [InlineData("3GB", false)]
    [InlineData("20GB", true)]
    public void Balances_move_to_memory_only_if_the_disks_hold_the_rest(string disk, bool moves)
    {
        LoadedScenario scenario = Load(Plain, "storage={state: disk, accountSize: 8KB, cache: 8MB}", "workload.accounts.count=1M",
            $"deployment.containers[*].disk.size={disk}");
        var space = new SettingsSpace(new Design(scenario.Experiment, scenario.Reading.ContainerGroups), [], [], CancellationToken.None);

        Assert.Equal(moves, space.Peaks().Any(peak => peak.Id.Contains("storage.state=memory", StringComparison.Ordinal)));
    }

    [Fact]
    public void No_order_promises_a_limit_that_a_rare_kind_rules_out()
    {
        var study = new PlanStudy(Load(Plain, Netting), new PlanTarget(1_000, [P99]), OnAws with { IsForOrder = true });

        PlanObstacle obstacle = study.Planner.Find(PlanAim.Recommended, study.HeadroomOfOrder).Obstacle!;

        Assert.Contains("`netting`", obstacle.Formula, StringComparison.Ordinal);
    }

    [Fact]
    public void An_order_has_a_core_for_rare_calls_beside_the_other_work_of_each_node()
    {
        Plan order = Cheapest(Load(Plain, "workload.mix=[{name: pay, share: 99.98%}, {name: rare, share: 0.02%, cpu: 400ms}]"), 300, OnAws);

        Assert.All(order.Experiment.Deployment.Containers.Where(c => c.Role != NodeRole.Slim), c => Assert.True(c.Cores > 1, c.Id));
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(1_000, false)]
    public async Task A_probe_counts_a_rare_kind_that_its_window_does_not_hold(double tps, bool isSustained)
    {
        // The window lasts most of an hour. Few batches, heartbeats and checkpoints make that quick to simulate.
        ExperimentDefinition scenario = Load(Plain, Netting, "batching.maxDelay=150ms", "consensus.heartbeat=200ms",
            "consensus.electionTimeout=2s", "storage={ state: memory, checkpointInterval: 5s }").Experiment;

        Probe answer = await new Trial(new SimulatedProbes(1, null), [P99]).AskAsync(scenario, tps, 1, CancellationToken.None);

        Assert.True(isSustained == answer.IsSustained, answer.Reason);
    }

    [Fact]
    public void Without_a_queue_the_wait_behind_a_rare_kind_is_its_time_less_what_the_quantile_allows() =>
        Assert.Equal(1 - (-Math.Log(0.99) / 0.03),
            LatencyFloor.Of(Load(Plain, Netting, "batching.maxDelay=250ms").Experiment, 1_000).Calls.Wait(0.99), 3);

    [Fact]
    public void Even_a_rough_probe_covers_whole_periods_of_its_bursts() => Assert.Equal(Duration.FromSeconds(22),
        ProbeLength.Of(Load(Plain, "workload.arrival={burst: {factor: 5, on: 2s, off: 20s}}").Experiment, new PlanTarget(1_000, []),
            ProbeCare.Rough).Least);

    [Theory]
    [InlineData("3s", "5s", 20)]
    [InlineData("3s", "2s", 8)]
    [InlineData("12s", "7s", 52)]
    public void A_window_lasts_until_bursts_and_checkpoints_repeat_together_or_for_a_minute(string off, string interval, int seconds)
    {
        ExperimentDefinition design = Load(Plain, $"workload.arrival={{burst: {{factor: 3, on: 1s, off: {off}}}}}",
            $"storage={{state: memory, checkpointInterval: {interval}}}").Experiment;

        Assert.Equal(Duration.FromSeconds(seconds), LoadPeriods.WholeCycles(design, Duration.FromSeconds(5)));
    }

    [Fact]
    public void An_order_with_a_huge_archive_says_why_it_is_on_flash_what_it_costs_at_first_and_how_long_it_takes_to_refill()
    {
        Plan order = Cheapest(Load(Plain with { Retention = Duration.FromSeconds(7 * 365 * 86_400) }, "crypto.scheme=ml-dsa-87"), 500, OnAws);

        Assert.Matches(@"^Hard disks \(st1\) cost 56 % .* can attach only", ArchiveWords.WhyNotSpinning(order.Bill, OnAws));
        Assert.Matches(@"first month costs about [12],\d{3} USD", ArchiveWords.FirstMonth(order));
        Assert.Contains(OrderRisks.Of(order, OnAws), risk => risk.StartsWith("Copying a full archive of 54", StringComparison.Ordinal));
    }

    [Fact]
    public void A_costlier_choice_does_not_seem_to_save_what_an_order_has_beyond_the_formulas()
    {
        LoadedScenario scenario = Load(Plain);
        Planner planner = new PlanStudy(scenario, new PlanTarget(1_000, []), OnAws with { IsForOrder = true }).Planner;
        Plan enlarged = Cheapest(scenario, 100_000, OnAws) with { Target = planner.Target };

        Order order = new Alternatives(scenario, planner, new Order(enlarged, null!, null)).Add();

        Assert.NotEmpty(order.Choices);
        Assert.All(order.Choices, choice => Assert.InRange(choice.Total!.Value, enlarged.Bill.Total, double.MaxValue));
    }

    [Fact]
    public void A_gateway_gets_its_reserve_once()
    {
        LoadedScenario pay = Load(Plain with { Zones = 3 }, "workload.client.protocol=http", "workload.queries.perTransaction=2");

        Bill bill = Cheapest(pay, 8_000, OnAws with { Survive = LossUnit.Zone }).Bill;

        BillLine[] gateways = [.. bill.Lines.Where(line => line is { Type: not null, Machine.Containers: [] })];
        Assert.Equal(2, gateways.Length);
        Assert.All(gateways, gateway => Assert.InRange(gateway.Type!.Threads, 4, 8));
    }
}
