using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>A large state is restored at the pace that its scenario allows, and records set the pace of nothing else.</summary>
public sealed class LargeStateTests
{
    [Theory]
    [InlineData("32MB", 2_000, 3_000)]
    [InlineData("16MB", 4_000, 5_500)]
    public void A_snapshot_crosses_an_ocean_with_the_window_of_the_network(string window, double leastMs, double mostMs)
    {
        RunResult result = Lagging($$"""
            network: { window: {{window}}, peerBuffer: 32MB, links: [ { from: home, to: abroad, latency: 80ms, bandwidth: 10Gbps } ] }
            """, disk: "100GB");

        Assert.InRange(Assert.Single(result.Snapshots).ElapsedMs, leastMs, mostMs);
    }

    [Fact]
    public void A_node_without_room_for_a_snapshot_keeps_running_and_says_what_it_lacks()
    {
        RunResult result = Lagging("", disk: "900MB");

        Assert.Empty(result.FullDisks);
        Assert.InRange(Assert.Single(result.Snapshots).LackingBytes, 100e6, 406e6);
        Assert.Contains("its disk lacks", result.Stranded?.Finding, StringComparison.Ordinal);
    }

    [Fact]
    public void Changed_records_make_no_node_write_all_accounts()
    {
        RunResult result = Given.Result("""
            warmup: 3s
            duration: 12s
            deployment: { containers: [ { role: validator, cores: 4, memory: 4GB }, { role: business, cores: 4, memory: 4GB } ] }
            costs: { base: free, diskBandwidth: 125MB/s }
            storage: { state: memory, checkpointInterval: 60s, nonces: ordered }
            batching: { maxDelay: 50ms }
            workload:
              accounts: { count: 20M }
              records: { existing: 10K }
              mix: [ { name: file, share: 100%, writes: 0, records: { creates: 1, size: 8KB } } ]
              stages: [ { rate: 1K/s, for: rest } ]
            """);

        Assert.InRange(result.Throughput.CommittedTps, 950, 1_050);
    }

    [Theory]
    [InlineData("full")]
    [InlineData("sizes")]
    public void A_batch_closes_when_the_records_that_it_names_could_take_8_MB(string detail)
    {
        RunResult result = Given.Result($$"""
            warmup: 1s
            duration: 1s
            deployment: { containers: [ { role: validator, cores: 4, memory: 2GB } ] }
            simulation: { detail: {{detail}} }
            batching: { maxDelay: 900ms }
            workload:
              submitTo: validator
              accounts: { count: 100 }
              records: { existing: 4 }
              mix:
                - { name: look, share: 80%, writes: 0, records: { reads: 1, size: 1B } }
                - { name: scan, share: 20%, writes: 0, records: { reads: 4, size: 1MB } }
              stages: [ { rate: 100/s, for: rest } ]
            """);

        // Two scans never share a batch, so it has a scan and the looks around it.
        Assert.InRange(result.Batches.MeanTransactions!.Value, 3, 6);
    }

    private static RunResult Lagging(string network, string disk) => Given.Result($$"""
        warmup: 4s
        duration: 12s
        deployment:
          containers:
            - { role: validator, count: 2, cores: 2, memory: 2GB, region: home }
            - { role: validator, cores: 2, memory: 2GB, region: abroad, disk: { size: {{disk}} } }
            - { role: business, cores: 2, memory: 2GB, region: home }
        consensus: { electionTimeout: 1s, heartbeat: 100ms, retainedEntries: 50, snapshotRate: 200MB }
        batching: { maxDelay: 50ms }
        workload:
          accounts: { count: 1K }
          records: { existing: 400K }
          mix: [ { name: update, share: 100%, writes: 0, records: { changes: 1, size: 1KB } } ]
          stages: [ { rate: 200/s, for: rest } ]
        faults: [ { at: 0s, crash: validator-3, restartAfter: 9s } ]
        {{network}}
        """);
}
