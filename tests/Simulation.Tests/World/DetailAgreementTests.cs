using Aurigraph.Measurement;
using Xunit.Abstractions;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>What a small run shows in full detail must also be true of the runs that only have sizes.</summary>
[Trait("Category", "slow")]
public sealed class DetailAgreementTests(ITestOutputHelper output)
{
    private const int Seeds = 5;

    public static TheoryData<int> Scenarios => [.. Enumerable.Range(1, 10)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Both_levels_of_detail_give_the_same_throughput_and_finality(int number)
    {
        bool isOverloaded = number % 2 == 0;
        string scenario = Draw(new SeededGenerator((ulong)number), isOverloaded);

        Means sizes = Measure(scenario, "sizes"), full = Measure(scenario, "full");

        output.WriteLine($"scenario {number}: sizes {sizes}; full {full}\n{scenario}");
        Assert.Equal(isOverloaded, sizes.CommittedTps < 0.9 * sizes.OfferedTps);
        Given.Within(0.1, sizes.CommittedTps, full.CommittedTps);
        Given.Within(0.1, sizes.FinalityWithoutWaits, full.FinalityWithoutWaits);
    }

    /// <summary>An overloaded scenario has slow cores or a slow disk, so that a load with few bytes is too much. It commits
    /// whole mempools at a time, so its window must be long enough for dozens of them.</summary>
    private static string Draw(SeededGenerator draws, bool isOverloaded)
    {
        string Pick(params string[] values) => values[draws.NextInt64(values.Length)];
        string limit = Pick("costs: { applyPerTransaction: 1ms }", "costs: { diskBandwidth: 300KB/s }");
        return $$"""
            warmup: 2s
            duration: {{(isOverloaded ? "20s" : "3s")}}
            drain: 20s
            deployment:
              containers:
                - { role: validator, count: {{Pick("3", "5")}}, cores: {{Pick("1", "2")}}, memory: 1GB }
                - { role: business, count: {{Pick("1", "2")}}, cores: 2, memory: 1GB }
                - { role: slim, cores: 1, memory: 1GB }
            network: { default: { latency: {{Pick("100us", "250us", "1ms")}} } }
            consensus: { dissemination: {{Pick("parallel", "leader")}} }
            batching: { maxDelay: {{Pick("5ms", "20ms", "50ms")}} }
            mempool: { maxTransactions: 500 }
            storage: {{Pick("{ state: disk }", "{ state: memory }", "{ state: memory, checkpointInterval: 1s, nonces: ordered }")}}
            workload: { accounts: { count: 2K }, stages: [ { rate: {{(isOverloaded ? "2K" : Pick("200", "600"))}}/s, for: rest } ] }
            {{(isOverloaded ? limit : "")}}

            """;
    }

    private static Means Measure(string scenario, string detail)
    {
        RunResult[] runs =
            [.. Enumerable.Range(1, Seeds).Select(seed => Given.Result($"{scenario}seed: {seed}\nsimulation: {{ detail: {detail} }}"))];
        return new Means(runs.Average(r => r.Throughput.OfferedTps), runs.Average(r => r.Throughput.CommittedTps),
            runs.Average(r => r.Delays!.WithoutTimersP50!.Value));
    }

    private sealed record Means(double OfferedTps, double CommittedTps, double FinalityWithoutWaits);
}
