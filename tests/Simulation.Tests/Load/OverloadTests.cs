using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Tests.Load;

/// <summary>Whatever is saturated, overload costs rejections: no election, no standstill, and no collapse of throughput.</summary>
public sealed class OverloadTests
{
    private const string Network = """
        schema: aurigraph.sim/1
        name: overload
        warmup: 6s
        duration: 6s
        drain: 0s
        network: lan-10g
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
        batching: { maxDelay: 20ms }
        storage: { state: memory }
        crypto: { scheme: none }
        workload: { accounts: { count: 1K } }
        """;

    private const string SlowDisk = "costs={ base: reference, diskBandwidth: 2MB/s }";
    private const string ThroughLeader = "consensus.dissemination=leader";

    /// <summary>Each rate is close to the highest that its network carries.</summary>
    [Theory]
    [InlineData(7_400, SlowDisk)]
    [InlineData(7_400, SlowDisk, ThroughLeader)]
    [InlineData(3_400, "network.nic=10Mbps")]
    [InlineData(2_200, "network.nic=10Mbps", ThroughLeader, "batching.maxDelay=100ms")]
    [InlineData(24_000, "crypto.scheme=ed25519", "crypto.verify=every-validator")]
    [InlineData(22_000, "crypto.scheme=ed25519", "workload.submitTo=leader", ThroughLeader)]
    public void Two_and_ten_times_the_highest_load_keep_the_leader_and_the_throughput(int rate, params string[] settings) =>
        Assert.All([2, 10], times =>
        {
            RunResult result = Run([.. settings, $"workload.stages=[{{ rate: 0/s, for: 1s }}, {{ rate: {rate * times}/s, for: rest }}]"]);

            Assert.Equal((1L, 0), (result.Consensus.FinalTerm, result.Containers.Sum(c => c.MemoryKills)));
            Assert.InRange(result.Consensus.LongestStandstillMs, 0, 1_000);
            Assert.InRange(result.Throughput.CommittedTps, 0.8 * rate, 1.3 * rate);
        });

    [Fact]
    public void Clients_that_send_large_values_again_at_once_cost_the_leader_only_rejections()
    {
        RunResult result = Run(
            ThroughLeader, "deployment.containers=[{ role: validator, count: 3, cores: 8, memory: 16GB }]", "mempool.maxBytes=1GB",
            "batching={ policy: waiting, underWay: 2, maxBytes: 1MB }", "storage.engine=memory",
            "costs={ diskSyncLatency: 600us, diskBandwidth: 125MB/s }", "workload.transactionSize=1MB", "workload.submitTo=leader",
            "workload.arrival={ closed: { clients: 300, think: 0ms } }",
            "workload.stages=[{ rate: 0/s, for: 1s }, { rate: 100K/s, for: rest }]");

        Assert.Equal((1L, 0.0), (result.Consensus.FinalTerm, result.Consensus.StandstillMs));
        Assert.InRange(result.Throughput.CommittedTps, 80, 125);
        Assert.InRange(result.Throughput.Rejected, 10_000, long.MaxValue);
    }

    [Fact]
    public void A_leader_stays_when_all_disks_hang_for_a_while()
    {
        RunResult result = Run(
            "workload.stages=[{ rate: 200/s, for: rest }]", "drain=2s", "faults=[" + string.Join(", ",
                Enumerable.Range(1, 3).Select(v => $"{{ at: 3s, stall: validator-{v}, for: 5s }}")) + "]");

        Assert.Equal((1L, 0L), (result.Consensus.FinalTerm, result.Throughput.InFlight));
    }

    [Fact]
    public void Votes_do_not_wait_for_the_bodies_that_a_saturated_disk_still_has_to_write()
    {
        RunResult result = Run(
            SlowDisk, "workload.stages=[{ rate: 0/s, for: 1s }, { rate: 70K/s, for: rest }]", "faults=[{ at: 1500ms, crash: leader }]");

        Assert.InRange(result.Leaders[1].StartMs, 1_500, 3_000);
    }

    private static RunResult Run(params string[] overrides) => SimulationRun.Execute(
        ScenarioReader.ReadText(Network, "overload.yaml", overrides).Experiment!,
        new RunIdentity("", new MachineEnvironment("", "", 1, ""))).Result;
}
