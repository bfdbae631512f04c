using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Small networks behind a slow NIC or disk, whose other costs are 0.</summary>
public sealed class SlowDeviceTests
{
    [Fact]
    public void Finality_notices_pass_the_stream_so_a_small_mempool_keeps_the_NIC_of_its_node_full()
    {
        RunResult result = Given.Result("""
            warmup: 4s
            duration: 12s
            drain: 0s
            deployment:
              containers:
                - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB }
                - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
                - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB }
            network: { nic: 13.5Mbps, default: { latency: 10us } }
            consensus: { dissemination: leader }
            batching: { maxDelay: 30ms, maxTransactions: 200 }
            mempool: { maxTransactions: 1K }
            costs: free
            crypto: { scheme: none }
            workload: { transactionSize: 250B, accounts: { count: 30K }, stages: [ { rate: 12800/s, for: rest } ] }
            """);
        Given.Within(0.02, 13.5e6 / 8 / 250, result.Throughput.CommittedTps);
    }

    /// <summary>The expected values are the blocks that RocksDB counted in live runs of these networks. In the last one, filters and
    /// indexes take more than half of a validator's cache.</summary>
    [Theory]
    [InlineData(1, 2, "cache: 8MB, writeBuffer: 64MB", 504, 1.835)]
    [InlineData(1, 1, "cache: 32MB, writeBuffer: 16MB", 623, 1.123)]
    [InlineData(7, 1, "cache: 8MB, writeBuffer: 16MB", 1_700, 2.635)]
    public void A_new_store_reads_as_many_blocks_as_RocksDB(int validators, int business, string storage, int reads, double expected) =>
        Given.Within(0.05, expected, ReadsPerTransaction("cold", (validators, business), storage, reads, accounts: "500K"));

    [Fact]
    public void A_new_store_reads_like_an_old_one_once_it_has_rewritten_its_accounts()
    {
        Given.Within(0.001, Reads("warm"), Reads("cold"));

        static double Reads(string start) => ReadsPerTransaction(start, (1, 1), "cache: 1MB, writeBuffer: 500KB", 9_000, "10K");
    }

    private static double ReadsPerTransaction(
        string start, (int Validators, int Business) nodes, string storage, int reads, string accounts) => Given.Result($$"""
        warmup: 10s
        duration: 12s
        drain: 0s
        deployment:
          containers:
            - { role: validator, count: 1, nodes: {{nodes.Validators}}, cores: 2, memory: 1GB }
            - { role: business, count: 1, nodes: {{nodes.Business}}, cores: 2, memory: 1GB }
        network: ideal
        batching: { maxDelay: 50ms, maxTransactions: 200 }
        mempool: { maxTransactions: 1K }
        storage: { state: disk, {{storage}} }
        costs: { base: free, diskReadIops: {{reads}}/s }
        runtime: { start: {{start}} }
        crypto: { scheme: none }
        workload: { accounts: { count: {{accounts}} }, stages: [ { rate: 1K/s, for: rest } ] }
        """).Storage.ReadsPerTransaction!.Value;
}
