using Aurigraph.Measurement;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Tests.Time;
using Aurigraph.Simulation.Tests.World;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Simulation.Tests.Disk;

/// <summary>A disk that a fault slows to a factor f equals its twin, whose costs are 1 / f times as high.</summary>
public class SlowedDiskLawTests
{
    private const int Nodes = 3;

    private static readonly Gen<(int Action, int Node, int Amount)[]> Steps =
        Gen.Select(Gen.Int[0, 9], Gen.Int[0, Nodes - 1], Gen.Int[0, 3_000]).Array[1, 150];

    [Fact]
    [Trait("Category", "property")]
    public void Every_operation_ends_as_on_the_twin_and_the_disk_is_as_busy() =>
        Steps.Sample(steps => Assert.Equal(History(steps, costs: 4, speed: 1), History(steps, costs: 1, speed: 0.25)));

    [Fact]
    [Trait("Category", "property")]
    public void The_writes_of_a_node_all_complete_in_order_however_speeds_change() => Steps.Sample(steps =>
    {
        var kernel = new Kernel();
        VirtualDisk disk = Disk(kernel, costs: 1);
        int[] written = new int[Nodes], durable = new int[Nodes];
        foreach ((int action, int node, int amount) in steps)
        {
            if (action < 4)
                disk.Write(node, amount / 10, new Callback(number => Assert.Equal(durable[node]++, number)), written[node]++);
            else if (action < 7)
                disk.SetSpeed(node, amount % 4 == 3 ? 1e-9 : 1.0 / (1 + (amount % 4)));
            else
                kernel.RunUntil(kernel.Now + new Duration(amount / 5));
        }
        for (int node = 0; node < Nodes; node++)
            disk.SetSpeed(node, 1);
        kernel.RunUntil(kernel.Now + Duration.FromMilliseconds(1));
        Assert.Equal(written, durable);
    });

    [Theory]
    [InlineData("1K", 20, "")]
    [InlineData("1M", 10, "")]
    [InlineData("1K", 20, "hosts: [ { id: rack, cores: 16, memory: 16GB } ]")]
    public void A_run_has_the_figures_of_its_twin(string accounts, int times, string hosts)
    {
        RunResult twin = Run(accounts, hosts, times, "[]");
        string fault = FormattableString.Invariant($"[ {{ at: 0s, slow: hall, disk: {1.0 / times}, for: 1h }} ]");
        RunResult slowed = Run(accounts, hosts, 1, fault);

        Assert.InRange(slowed.Throughput.Final / (double)twin.Throughput.Final, 0.9, 1.1);
        Assert.InRange(slowed.Finality.P50!.Value / twin.Finality.P50!.Value, 0.9, 1.1);
        Assert.InRange(slowed.Containers[0].DiskUtilisation / twin.Containers[0].DiskUtilisation, 0.9, 1.1);
    }

    private static RunResult Run(string accounts, string hosts, int times, string faults)
    {
        string place = hosts.Length > 0 ? "region: hall, host: rack" : "region: hall";
        return Given.Result($$"""
            warmup: 2s
            duration: 3s
            drain: 1s
            deployment:
              {{hosts}}
              containers:
                - { role: validator, count: 3, cores: 2, memory: 2GB, {{place}} }
                - { role: business, cores: 2, memory: 2GB, {{place}} }
            consensus: { electionTimeout: 500ms, heartbeat: 100ms }
            costs:
              diskSyncLatency: {{times}}ms
              diskBandwidth: {{125_000 / times}}KB/s
              diskReadIops: {{3_000 / times}}/s
              diskReadLatency: {{500 * times}}us
            storage: { cache: 16MB }
            workload: { accounts: { count: {{accounts}} }, stages: [ { rate: 300/s, for: rest } ] }
            faults: {{faults}}
            """);
    }

    /// <summary>When each operation completed, and the counters at the end.</summary>
    private static List<string> History((int Action, int Node, int Amount)[] steps, int costs, double speed)
    {
        var kernel = new Kernel();
        VirtualDisk disk = Disk(kernel, costs);
        for (int node = 0; node < Nodes; node++)
            disk.SetSpeed(node, speed);
        List<string> seen = [];
        foreach ((int number, (int action, int node, int amount)) in steps.Index())
        {
            var done = new Callback(() => seen.Add($"{number}@{kernel.Now.Nanoseconds}"));
            if (action < 3)
                disk.Write(node, amount, done);
            else if (action == 3)
                disk.WriteBehind(node, amount, done);
            else if (action == 4)
                disk.ReadBlocks(node, 2, 400, done, new Duration(amount * costs));
            else if (action == 5)
                disk.Cancel(node);
            else
                kernel.RunUntil(kernel.Now + new Duration(amount * 4));
        }
        kernel.RunUntil(kernel.Now + Duration.FromSeconds(1));
        return [.. seen.Order(StringComparer.Ordinal), disk.Snapshot().ToString()];
    }

    private static VirtualDisk Disk(Kernel kernel, int costs) => new(kernel, new DiskSettings
    {
        Nodes = Nodes,
        SyncLatency = new Duration(100 * costs),
        Bandwidth = new Bandwidth(1e9 / costs),
        ReadIops = 1e6 / costs,
        Chunk = new ByteCount(1_000),
    });
}
