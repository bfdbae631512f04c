using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;
using static System.FormattableString;
using static Aurigraph.Studies.Tests.Planning.GivenNeeds;

namespace Aurigraph.Studies.Tests.Planning;

/// <summary>The study <c>orders</c> of tests/Benchmarks checks the first of these on many more needs.</summary>
public sealed class OrderPriceTests
{
    [Fact]
    [Trait("Category", "slow")]
    public async Task A_lower_rate_never_costs_more()
    {
        List<double> bills = [];
        foreach (double tps in (double[])[12_000, 16_000, 35_000, 50_000])
            bills.Add((await Recommended(Load(Plain), tps, OnAws with { Survive = LossUnit.Host })).Design.Bill.Total);

        Assert.Equal(bills.Order(), bills);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [Trait("Category", "slow")]
    public void Another_machine_on_the_list_never_raises_the_bill(ulong seed)
    {
        var generator = new SeededGenerator(seed);
        (MachineType[] types, double tps) = ([.. Aws.Types.OrderBy(_ => generator.NextUInt64())], 2_000 + generator.NextInt64(60_000));

        double[] bills = [.. Enumerable.Range(2, 3)
            .Select(count => Cheapest(Load(Plain), tps, Kept with { Machines = Aws with { Types = types[..count] } }).Bill.Total)];

        Assert.Equal(bills.OrderDescending(), bills);
    }

    /// <summary>Writes every design as a scenario, without the placement and the sizing of the search.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [Trait("Category", "slow")]
    public async Task On_a_small_list_no_design_that_qualifies_is_two_percent_cheaper(ulong seed)
    {
        var generator = new SeededGenerator(seed);
        MachineType[] types =
            [.. ((int[])[4, 6, 12]).Select(cores => Server($"c{cores}", cores, 20 + (cores * (8 + generator.NextInt64(6)))))];
        (double tps, PlanRules rules) = (30_000 + generator.NextInt64(200_000), Kept with { Survive = LossUnit.Host });

        Order order = await Recommended(Load(Plain), tps, rules with { Machines = new MachineList("list", "EUR", types, []) });

        double found = order.Design.Bill.Lines.Where(line => line.Machine.Containers.Count > 0).Sum(line => line.Price ?? 0);
        (double Price, string[] Hardware)[] all = [.. Designs(types)];
        Assert.DoesNotContain(all, design => 1.02 * design.Price < found && Qualifies(design.Hardware, tps, rules));
        Assert.True(all.Any(design => design.Price == found && Qualifies(design.Hardware, tps, rules)),
            $"No written design matches {DesignWords.Shape(order.Design.Experiment.Deployment.Containers)} at {tps} TPS.");
    }

    private static async Task<Order> Recommended(LoadedScenario scenario, double tps, PlanRules rules)
    {
        Order order = (await new OrderSearch(scenario, Target(tps), rules, runner: null).FindAsync()).Order!;
        Assert.Null(order.Shortfall);
        return order;
    }

    private static IEnumerable<(double Price, string[] Hardware)> Designs(MachineType[] types)
    {
        static string Host(string id, MachineType type) =>
            Invariant($"{{id: {id}, machine: {type.Name}, cores: {type.Threads}, memory: 27GB, ")
            + "nic: 10Gbps, disk: {bandwidth: 1GB/s, syncLatency: 200us, readIops: 100K/s, readLatency: 100us}}";
        static string Node(string role, string host, double cores) =>
            Invariant($"{{role: {role}, host: {host}, cores: {cores}, memory: 8GB}}");
        static string[] Settings(IEnumerable<string> hosts, IEnumerable<string> nodes) =>
            [$"deployment.hosts=[{string.Join(", ", hosts)}]", $"deployment.containers=[{string.Join(", ", nodes)}]"];
        static string[] Ids(string stem, int count) => [.. Enumerable.Range(1, count).Select(number => $"{stem}-{number}")];
        IEnumerable<(double, string[])> shared =
            from count in (int[])[3, 5, 7, 9]
            from type in types
            from cores in type.Threads <= 4 ? [0.5, 0.6, 0.7, 0.8, 1] : (double[])[1, 2, 3]
            let ids = Ids("both", count)
            select (count * type.Price, Settings(ids.Select(id => Host(id, type)),
                [.. ids.Select(id => Node("validator", id, cores)), .. ids.Select(id => Node("business", id, type.Threads - cores))]));
        IEnumerable<(double, string[])> apart =
            from validators in ((int[])[3, 5]).Select(count => Ids("orders", count))
            from business in Enumerable.Range(2, 15).Select(count => Ids("admits", count))
            from first in types
            from second in types
            select ((validators.Length * first.Price) + (business.Length * second.Price),
                Settings([.. validators.Select(id => Host(id, first)), .. business.Select(id => Host(id, second))],
                    [.. validators.Select(id => Node("validator", id, first.Threads)),
                     .. business.Select(id => Node("business", id, second.Threads))]));
        return shared.Concat(apart);
    }

    private static bool Qualifies(string[] hardware, double tps, PlanRules rules) => (
        from dissemination in (string[])["parallel", "leader"]
        from delay in (string[])["0ms", "10ms"]
        select (string[])
        [
            .. hardware, $"consensus.dissemination={dissemination}", $"consensus.appendDelay={delay}", "batching.maxDelay=30ms",
            "workload.client.failover=true", "network.window=64MB", "mempool.maxBytes=200MB", "storage.state=memory",
            "storage.checkpointInterval=5s",
        ]).Any(settings =>
        {
            LoadedScenario scenario = Load(Plain, settings);
            PlanRules ofOrder = rules with { IsForOrder = true };
            var study = new PlanStudy(scenario, Target(tps), ofOrder);
            var space = new DesignSpace(new Design(scenario.Experiment, scenario.Reading.ContainerGroups), Target(tps), ofOrder);
            return new Shortage(space, tps, study.HeadroomOfOrder).Of(space.Now).Reaches
                && study.Judge(new PlanSheets(space, PlanAim.Recommended, study.HeadroomOfOrder).Of(space.Now)).Qualifies;
        });
}
