using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>No resource does more work than there is time.</summary>
public sealed class BusyLawTests
{
    private const double Rounding = 1e-9;

    /// <summary>Each makes one resource too slow for some 10,000 transactions a second.</summary>
    private static readonly string[] Scarcities =
    [
        "costs: { applyPerTransaction: 100us }",
        "costs: { applyPerTransaction: 300us, quantum: 4ms }",
        "costs: { messagePerByte: 200ns }",
        "costs: { batchPerTransaction: 150us }",
        "costs: { writePerByte: 400ns }",
        "costs: { diskBandwidth: 3MB/s }",
        "costs: { storeReadCpu: 200us }",
        "costs: { applyPerTransaction: 90us, allocationPerTransaction: 20KB }",
        "network: { nic: 40Mbps }",
        "network: { default: { latency: 2ms, bandwidth: 50Mbps } }",
        "network: { default: { latency: 20ms, loss: 0.002 } }",
    ];

    private static readonly string[] Faults =
    [
        "", "", "{ at: 1200ms, crash: validator-2, restartAfter: 700ms }", "{ at: 1500ms, pause: validator-1, for: 600ms }",
        "{ at: 1100ms, slow: validator-3, cpu: 0.3, for: 1s }", "{ at: 900ms, isolate: validator-1, for: 1s }",
    ];

    public static TheoryData<int> Cases { get; } = [.. Enumerable.Range(0, 2 * Scarcities.Length)];

    [Theory]
    [InlineData("1ms", 21_500, 1)]
    [InlineData("200us", 30_000, 1)]
    [InlineData("1ms", 21_500, 0.5)]
    public void One_thread_applies_as_much_as_its_time_allows_in_handlers_and_jobs_together(string delay, int rate, double speed)
    {
        string slow = speed < 1 ? FormattableString.Invariant($"{{ at: 0s, slow: here, cpu: {speed}, for: 20s }}") : "";
        RunResult result = Given.Result(FormattableString.Invariant($$"""
            warmup: 2s
            duration: 3s
            drain: 0s
            deployment:
              containers:
                - { role: validator, count: 3, cores: 6, memory: 8GB, region: here }
                - { role: business, cores: 8, memory: 8GB, region: here }
            batching: { maxDelay: {{delay}} }
            storage: { engine: memory }
            crypto: { scheme: none }
            costs: { diskSyncLatency: 1ms, applyPerTransaction: 50us }
            workload: { stages: [ { rate: {{rate}}/s, for: rest } ] }
            faults: [ {{slow}} ]
            """));

        double ceiling = speed / 50e-6;
        Assert.InRange(result.Throughput.CommittedTps, 0.97 * ceiling, 1.003 * ceiling);
        Assert.Equal("apply", result.Bottleneck.Resource);
        Assert.Empty(Overbooked(result));
    }

    [Theory]
    [Trait("Category", "property")]
    [MemberData(nameof(Cases))]
    public void No_resource_is_more_than_fully_busy_in_a_generated_scenario(int number)
    {
        string scenario = Generate(number);

        string[] overbooked = Overbooked(Given.Result(scenario));

        Assert.True(overbooked.Length == 0, $"{string.Join(", ", overbooked)} in:\n{scenario}");
    }

    private static string Generate(int number)
    {
        var generator = new SeededGenerator((ulong)number);
        string Any(params string[] values) => values[generator.NextInt64(values.Length)];
        string host = Any("", "", ", host: shared");
        return FormattableString.Invariant($$"""
            seed: {{number}}
            warmup: 1s
            duration: {{Any("1s", "1370ms", "2s")}}
            drain: 1s
            deployment:
              hosts: [ { id: shared, cores: {{Any("4", "16")}}, memory: 64GB, smtYield: {{Any("1", "0.6")}} } ]
              containers:
                - { role: validator, count: 3, cores: {{Any("1", "1.5", "4")}}, memory: 4GB{{host}} }
                - { role: business, nodes: {{Any("1", "2")}}, cores: 4, memory: 4GB }
                - { role: slim, cores: 2, memory: 4GB{{host}} }
            batching: { maxDelay: {{Any("1ms", "2ms", "20ms")}} }
            consensus: { dissemination: {{Any("parallel", "leader")}} }
            storage: { engine: {{Any("memory", "rocksdb")}} }
            crypto: { scheme: none }
            workload: { accounts: { count: 100K }, stages: [ { rate: {{Any("9K", "12K", "25K")}}/s, for: rest } ] }
            faults: [ {{Any(Faults)}} ]
            {{Scarcities[number % Scarcities.Length]}}
            """);
    }

    /// <summary>The bottleneck stands for threads, links and the gateway: it is the busiest of them.</summary>
    private static string[] Overbooked(RunResult result)
    {
        (string Name, double Share)[] shares =
        [
            (result.Bottleneck.ToString(), result.Bottleneck.Utilisation),
            .. result.Nodes.Select(n => ($"CPU of {n.Id}", n.CpuUtilisation)),
            .. result.Hosts.SelectMany(h => Machine(h.Id, h.CpuUtilisation, h.DiskUtilisation, h.EgressUtilisation, h.IngressUtilisation)),
            .. result.Containers.SelectMany(c =>
                Machine(c.Id, c.CpuUtilisation, c.DiskUtilisation, c.EgressUtilisation, c.IngressUtilisation)),
            .. result.Resources.SelectMany(series => series.Rows.SelectMany(row => Second(series.Container, row))),
        ];
        return [.. shares.Where(s => s.Share > 1 + Rounding).Select(s => FormattableString.Invariant($"{s.Name} is {s.Share:P3} busy"))];
    }

    private static (string, double)[] Second(string container, ResourceRow row)
    {
        string name = FormattableString.Invariant($"{container} in second {row.Second}");
        return [.. Machine(name, row.Cpu, row.Disk, row.Egress, row.Ingress), ($"applying of {name}", row.Apply ?? 0)];
    }

    private static (string, double)[] Machine(string name, double cpu, double disk, double egress, double ingress) =>
        [($"CPU of {name}", cpu), ($"disk of {name}", disk), ($"egress of {name}", egress), ($"ingress of {name}", ingress)];
}
