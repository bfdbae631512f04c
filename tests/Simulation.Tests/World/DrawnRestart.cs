using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>A generated design, under a load that keeps its busiest resource just below 40 % busy. One of its validators is down for
/// 3 s.</summary>
/// <param name="Scenario">The scenario with the fault. Its load lasts until 31 s after the restart, because the last row of
/// a timeline also counts the commits of the drain.</param>
/// <param name="Busiest">The busiest resource without the fault.</param>
/// <param name="RestartSecond">When the validator starts again.</param>
internal sealed record DrawnRestart(string Scenario, Bottleneck Busiest, int RestartSecond)
{
    public const double BusyMax = 0.4;
    public const int CatchUpSeconds = 30;

    private const double BusyAimedAt = 0.38;
    private const double BusyEnough = 0.33;
    private const int ProbesMax = 6;

    /// <summary>Generates the design with a number.</summary>
    public static DrawnRestart Of(int number)
    {
        var random = new SeededGenerator((ulong)number);
        T OneOf<T>(params T[] choices) => choices[(int)random.NextInt64(choices.Length)];
        int bytes = OneOf(512, 2_000, 4_000, 16_000), crashSecond = OneOf(4, 6, 9);
        string design = $$"""
            seed: {{number}}
            warmup: 2s
            drain: 1s
            deployment:
              containers:
                - { role: validator, count: {{OneOf(3, 3, 4, 5)}}, nodes: {{OneOf(1, 1, 1, 2)}}, cores: {{OneOf(2, 4, 8)}},
                    memory: {{OneOf(256, 384, 384, 1_000, 4_000)}}MB }
                - { role: business, count: {{OneOf(1, 2, 4)}}, cores: {{OneOf(4, 8)}}, memory: 1GB }
                - { role: slim, count: {{OneOf(1, 3, 6, 10)}}, cores: 2, memory: {{OneOf(384, 1_000)}}MB }
            network: { nic: {{OneOf(1, 10, 10, 25)}}Gbps, default: { latency: {{OneOf(100, 500, 2_000, 10_000, 20_000, 40_000)}}us } }
            consensus: { dissemination: {{OneOf("parallel", "parallel", "leader")}} }
            storage: { {{OneOf("state: memory, checkpointInterval: 5s", "state: disk")}}, cache: 16MB, writeBuffer: 16MB }
            costs: { diskBandwidth: {{OneOf(60, 125, 200, 500)}}MB/s }
            batching: { maxDelay: {{OneOf(20, 50)}}ms }

            """;
        string Under(long rate) => design + $$"""
            workload:
              transactionSize: {{bytes}}B
              accounts: { count: 10K }
              stages: [ { rate: 0/s, for: 1s }, { rate: {{rate}}/s, for: rest } ]

            """;
        (long load, Bottleneck busiest) = FindLoad(rate => Given.Result(Under(rate) + "duration: 2s").Bottleneck, 4_000_000 / bytes);
        return new DrawnRestart(Under(load) + $$"""
            duration: {{crashSecond + 2 + CatchUpSeconds}}s
            faults: [ { at: {{crashSecond}}s, crash: {{OneOf("leader", "follower")}}, restartAfter: 3s } ]
            """, busiest, crashSecond + 3);
    }

    /// <summary>Returns the highest load within <see cref="BusyMax"/> that a few short runs find.</summary>
    private static (long Rate, Bottleneck Busiest) FindLoad(Func<long, Bottleneck> busiestAt, long rate)
    {
        List<(long Rate, Bottleneck Busiest)> probes = [];
        while (probes.Count < ProbesMax && !probes.Exists(probe => probe.Busiest.Utilisation is >= BusyEnough and <= BusyMax))
        {
            Bottleneck busiest = busiestAt(rate);
            probes.Add((rate, busiest));
            rate = (long)(rate * BusyAimedAt / busiest.Utilisation);
        }
        return probes.Where(probe => probe.Busiest.Utilisation <= BusyMax).MaxBy(probe => probe.Rate);
    }
}
