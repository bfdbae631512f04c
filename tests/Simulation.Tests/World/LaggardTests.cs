using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Nodes that lag, pause or die do not hurt the validators, and catch up if they can.</summary>
public sealed class LaggardTests
{
    private const string Roles = """
        warmup: 1s
        drain: 1s
        crypto: { scheme: none }
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB, disk: { size: 700MB } }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, count: 2, cores: 2, memory: 4GB }

        """;

    private const string Whole = "storage: { state: memory, checkpointInterval: 1s, nonces: any }\n";

    [Theory]
    [InlineData("crash: slim-1")]
    [InlineData("pause: slim-1, for: 40s")]
    public void A_subscriber_that_is_gone_does_not_fill_the_disk_of_its_validator(string fault) =>
        Assert.DoesNotContain(Given.Result(Roles + Whole + $$"""
            duration: 20s
            consensus: { retainedEntries: 10 }
            batching: { maxDelay: 200ms }
            workload: { transactionSize: 100KB, accounts: { count: 1K }, stages: [ { rate: 400/s, for: rest } ] }
            faults: [ { at: 2s, {{fault}} } ]
            """).Warnings, w => w.Code == "disk.full");

    [Theory]
    [InlineData("pause: slim-1, for: 4s")]
    [InlineData("crash: slim-1, restartAfter: 4s")]
    public void A_slim_node_that_is_away_for_seconds_gets_its_entries_from_the_log(string fault) =>
        Assert.DoesNotContain(Given.Log(Roles + Whole + $$"""
            duration: 9s
            consensus: { retainedEntries: 10 }
            batching: { maxDelay: 200ms }
            workload: { transactionSize: 100KB, accounts: { count: 1K }, stages: [ { rate: 100/s, for: rest } ] }
            faults: [ { at: 2s, {{fault}} } ]
            """), line => line.Contains("restores a snapshot", StringComparison.Ordinal));

    [Theory]
    [InlineData("pause: slim-1")]
    [InlineData("pause: follower")]
    public void Huge_windows_do_not_let_a_paused_node_fill_the_memory_of_a_validator(string fault)
    {
        RunResult result = Given.Result($$"""
            warmup: 1s
            duration: 14s
            crypto: { scheme: none }
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 600MB }
                - { role: business, cores: 2, memory: 4GB }
                - { role: slim, cores: 2, memory: 4GB }
            network: { window: 1GB, peerBuffer: 1GB }
            consensus: { dissemination: leader, maxAppendBytes: 2GB, maxAppendEntries: 10M }
            batching: { maxDelay: 100ms }
            workload: { transactionSize: 100KB, stages: [ { rate: 700/s, for: rest } ] }
            faults: [ { at: 2s, {{fault}}, for: 8s } ]
            """);
        Assert.All(result.Containers, container => Assert.Equal(0, container.MemoryKills));
    }

    [Theory]
    [InlineData("validator-3", "protocol: sequencer", Whole)]
    [InlineData("follower", "dissemination: leader", Whole)]
    [InlineData("follower", "dissemination: parallel", "storage: { dataSize: 8MB }\n")]
    [InlineData("slim-1", "dissemination: parallel", "storage: { dataSize: 8MB }\n")]
    public void A_node_that_can_keep_up_needs_one_snapshot(string node, string consensus, string storage)
    {
        string scenario = Roles + storage + $$"""
            duration: 20s
            network: { nic: 400Mbps }
            consensus: { retainedEntries: 2, snapshotRate: 2MB, {{consensus}} }
            batching: { maxDelay: 200ms }
            workload: { transactionSize: 100KB, accounts: { count: 1M }, stages: [ { rate: 50/s, for: rest } ] }
            faults: [ { at: 2s, crash: {{node}}, restartAfter: 6s } ]
            """;
        string[] log = Given.Log(scenario);
        string crashed = log.First(line => line.Contains("FAULT begins", StringComparison.Ordinal))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)[1];
        Assert.Single(log, line => line.Contains($"{crashed,-13} restores a snapshot", StringComparison.Ordinal));
        Assert.DoesNotContain(Given.Result(scenario).Warnings, w => w.Code == Warning.NotCaughtUp);
    }

    [Fact]
    public void A_snapshot_arrives_no_faster_than_the_disk_of_its_receiver_writes_and_the_run_names_that_voter()
    {
        RunResult result = Given.Result(Roles + Whole + """
            duration: 10s
            costs: { diskBandwidth: 500MB/s }
            consensus: { retainedEntries: 5 }
            batching: { maxDelay: 200ms }
            workload: { accounts: { count: 10M }, stages: [ { rate: 20/s, for: rest } ] }
            faults: [ { at: 2s, crash: validator-3, restartAfter: 4s }, { at: 6001ms, slow: validator-3, disk: 0.01, for: 10s } ]
            """);
        // A window of 4 MB may wait for the disk.
        Assert.InRange(result.Nodes.Single(n => n.Id.ToString() == "validator-3").IngressBytes, 10e6, (5 * 5e6) + 4e6 + 1e6);
        Assert.StartsWith("validator-3, a voter, did not catch up", result.Warnings[0].Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("leader")]
    [InlineData("parallel")]
    public void Backlogs_and_snapshots_fit_into_the_smallest_frames(string dissemination) =>
        Assert.DoesNotContain(Given.Result(Roles + $$"""
            duration: 7s
            network: { peerBuffer: 2KB }
            consensus: { retainedEntries: 500, dissemination: {{dissemination}} }
            storage: { dataSize: 1MB }
            batching: { maxBytes: 250B }
            workload: { stages: [ { rate: 500/s, for: rest } ] }
            faults: [ { at: 1500ms, crash: follower, restartAfter: 3s }, { at: 1500ms, pause: slim-1, for: 1s } ]
            """).Warnings, w => w.Code == Warning.NotCaughtUp);
}
