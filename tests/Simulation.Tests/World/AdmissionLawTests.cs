using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Limits of admission when everything else is free: work s under a lock allows 1 / s, n cores that receive requests in time r
/// allow n / r, and batch sizes follow from the disk round of the previous batches.</summary>
public sealed class AdmissionLawTests
{
    [Theory]
    [InlineData(4)]
    [InlineData(16)]
    public void Work_under_a_lock_limits_the_rate_whatever_the_cores(int cores)
    {
        RunResult result = Given.Result(Scenario(cores, "serialPerTransaction: 20us", clients: 2000));
        Given.Within(0.01, 1 / 20e-6, result.Throughput.CommittedTps);
    }

    [Fact]
    public void Each_copy_adds_to_the_work_under_the_lock()
    {
        RunResult result = Given.Result(Scenario(8, "serialPerTransaction: 20us, serialPerCopy: 10us", clients: 2000, validators: 3));
        Given.Within(0.01, 1 / 40e-6, result.Throughput.CommittedTps);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    public void Receiving_requests_limits_the_rate_by_the_cores(int cores)
    {
        RunResult result = Given.Result(Scenario(cores, "requestPerTransaction: 50us", clients: 2000));
        Given.Within(0.02, cores / 50e-6, result.Throughput.CommittedTps);
        Assert.Equal("cpu", result.Bottleneck.Resource);
    }

    [Theory]
    [InlineData("250B", 1)]
    [InlineData("40KB", 2)]
    public void A_single_client_waits_for_network_latency_and_disk(string size, int syncs)
    {
        // 2 x 0.5 ms to the leader and back, and 1 ms for each sync of the only voter. A large body is synced before its entry.
        RunResult result = Given.Result(Scenario(4, "diskSyncLatency: 1ms", clients: 1, latency: "500us", size: size));
        Given.Within(0.02, 1e3 / (1 + syncs), result.Throughput.CommittedTps);
        Given.Within(0.02, 1, result.Batches.MeanTransactions!.Value);
        Assert.Equal(result.Batches.Count, result.Batches.ClosedBy.Waiting);
    }

    [Theory]
    [InlineData("250B", 1)]
    [InlineData("40KB", 2)]
    public void Clients_without_think_time_submit_once_per_two_disk_rounds(string size, int syncs)
    {
        // While one batch is written, all other clients wait and form the next batch: each client submits once in two rounds.
        RunResult result = Given.Result(Scenario(4, "diskSyncLatency: 1ms", clients: 10, size: size));
        Given.Within(0.02, 10 / (2 * syncs * 1e-3), result.Throughput.CommittedTps);
    }

    [Fact]
    public void Clients_of_a_failed_leader_continue_with_the_next_leader()
    {
        RunResult result = Given.Result(Scenario(4, "diskSyncLatency: 1ms", clients: 10, validators: 3,
            "faults: [ { at: 1500ms, crash: leader, restartAfter: 1s } ]")
            .Replace("duration: 2s", "duration: 3s", StringComparison.Ordinal));
        Assert.True(result.Consensus.Elections >= 1);
        Assert.Equal(0, result.Throughput.Lost);
        Assert.InRange(result.Timeline.Single(row => row.Second == 2).CommittedTps, 1_000, 10_000);
    }

    private static string Scenario(int cores, string costs, int clients, int validators = 1, string more = "",
        string latency = "0ms", string size = "250B") => $$"""
        warmup: 500ms
        duration: 2s
        drain: 5s
        deployment: { containers: [ { role: validator, count: {{validators}}, cores: {{cores}}, memory: 4GB } ] }
        network: ideal
        crypto: { scheme: none }
        storage: { engine: memory }
        costs: { base: free, quantum: 40us, {{costs}} }
        batching: { policy: waiting }
        workload:
          arrival: { closed: { clients: {{clients}}, think: 0ms, timeout: 100ms } }
          client: { latency: {{latency}} }
          transactionSize: {{size}}
          submitTo: leader
          stages: [ { rate: 500K/s, for: rest } ]
        {{more}}
        """;
}
