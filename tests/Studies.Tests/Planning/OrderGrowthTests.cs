using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Tests.Planning;

/// <summary>Orders for a registry that creates a mean of 100 records of 1 KB a second, which are 3.2 TB a year.</summary>
public sealed class OrderGrowthTests
{
    private const string Trace = "workload.arrival={ rates: [ 1, 1, 1, 1, 1, 1, 22, 1, 1, 1, 1, 1 ] }";

    private const string Registry = """
        schema: aurigraph.sim/1
        name: registry
        warmup: 2s
        duration: 10s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 2GB }
            - { role: business, cores: 2, memory: 2GB }
        workload:
          accounts: { count: 1K }
          mix: [ { name: issue, share: 100%, writes: 0, records: { creates: 1, size: 1KB } } ]
          stages: [ { rate: 100/s, for: rest } ]
        """;

    [Theory]
    [InlineData(3.2, "seed=1")]
    [InlineData(3.2, Trace)]
    [InlineData(3.2, "workload.stages=[{ rate: 100/s, for: 2s }, { rate: 550/s, for: 1s }, { rate: 50/s, for: rest }]")]
    [InlineData(3.2, "workload.stages=[{ rate: 10/s, for: 4s }, { rate: 100/s, for: 4s }, { rate: 0/s, for: rest }]")]
    [InlineData(0.8, "workload.meanShare=25%")]
    [InlineData(6.76, "workload.records.added=3500M")]
    [InlineData(0, "workload.mix[0].records.deletes=1")]
    public async Task An_order_has_room_for_two_copies_of_what_the_mean_load_leaves(double terabytes, string setting)
    {
        Plan design = await OrderAsync(setting);

        Assert.Equal(terabytes, design.Snapshot!.Bytes / 1e12, tolerance: 0.02);
        BillLine disk = design.Bill.Lines.First(line => line.Users.Any(c => c.Role == NodeRole.Validator));
        Assert.InRange(disk.StoredBytes / 1e12, terabytes, (1.12 * terabytes) + 0.01);
        Assert.InRange(disk.Bytes / 1e12, 2.2 * terabytes, (2.4 * terabytes) + 0.02);
    }

    [Theory]
    [InlineData("7d", 7 * 86_400 * 100)]
    [InlineData("2h", 7_200 * 800)]
    public async Task An_archive_keeps_days_of_the_mean_load_but_hours_of_the_peak(string retention, double transactions)
    {
        Plan design = await OrderAsync(Trace, "workload.mix[0].records.deletes=1", $"storage.retention={retention}",
            "deployment.containers[2]={ role: slim, cores: 2, memory: 1GB }");

        double stored = design.Bill.Lines.First(line => line.Users.Any(DiskFootprint.Archives)).StoredBytes;
        Assert.InRange(stored / design.Experiment.TransactionBytes, transactions, 1.15 * transactions);
    }

    [Fact]
    public void No_later_design_of_the_search_is_cheaper_although_most_layouts_are_ranked_by_a_bound()
    {
        PlanRules rules = GivenNeeds.OnAws with { IsForOrder = true };
        var study = new PlanStudy(Load("workload.records.added=1000M"), new PlanTarget(100, []), rules);
        DesignSearch search = study.Planner.Search(PlanAim.Recommended, study.HeadroomOfOrder);

        double[] prices = [.. Enumerable.Range(0, 30).Select(_ => search.Next()!.Bill.Total)];

        Assert.Equal(prices.Order(), prices);
        Assert.True(prices[^1] > prices[0]);
    }

    private static LoadedScenario Load(params string[] settings)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Registry, "registry.yaml", settings);
        Assert.Empty(reading.Errors);
        return new LoadedScenario("registry.yaml", settings, reading.Experiment!, reading);
    }

    private static async Task<Plan> OrderAsync(params string[] settings)
    {
        LoadedScenario scenario = Load(settings);
        var target = new PlanTarget(TracePeak.Rate(scenario.Experiment.Workload), []);

        PlanAnswer answer = await new PlanRun(scenario, target, GivenNeeds.OnAws, jobs: null) { IsBrief = true }.FindAsync(null);

        Assert.True(answer.IsReached);
        return answer.Order!.Design;
    }
}
