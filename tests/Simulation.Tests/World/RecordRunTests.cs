using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Nodes keep records, and the plain model checks them after every entry, start and snapshot.</summary>
public sealed class RecordRunTests
{
    [Theory]
    [InlineData("state: disk")]
    [InlineData("state: memory")]
    [InlineData("state: memory, checkpointInterval: 30s, nonces: ordered")]
    public void Records_and_accounts_come_back_together_after_power_cuts_and_lost_disks(string storage)
    {
        RunResult result = Given.Result($$"""
            application: trial-records
            duration: 3s
            warmup: 0s
            deployment: { containers: [ { role: validator, count: 3, cores: 4, memory: 2GB }, { role: business, cores: 4, memory: 2GB } ] }
            simulation: { detail: full, irregular: 0.2, closing: true, constants: [ snapshotPartBytes=251, stateBufferBytes=20000 ] }
            safety: { liveness: on }
            consensus: { retainedEntries: 2 }
            storage: { {{storage}} }
            faults:
              - { at: 700ms, crash: leader, restartAfter: 100ms, disk: unsynced }
              - { at: 1500ms, crash: business-1, restartAfter: 300ms, disk: wiped }
              - { at: 2200ms, crash: follower, restartAfter: 100ms, disk: wiped }
            workload:
              accounts: { count: 600 }
              records: { existing: 30 }
              stages: [ { rate: 200/s, for: rest } ]
            """);

        Assert.Contains("ledger", result.Safety.Checked);
        Assert.True(result.Snapshots.Count >= 2);
    }

    [Fact]
    public void The_stand_ins_of_a_mix_give_the_same_records_on_several_threads()
    {
        RunResult result = Mix("simulation: { detail: full }\nnode: { applyParallelism: 4 }", existing: "3", "1MB");

        Assert.Contains("ledger", result.Safety.Checked);
        Assert.All(result.Outcomes.Where(counts => counts.Kind == "trade"), counts => Assert.Equal(0, counts.Invalid));
        Assert.InRange(result.Throughput.Final, 300, 500);
    }

    [Fact]
    public void Records_beyond_the_cache_are_read_from_disk_and_make_the_state_large()
    {
        RunResult small = Mix("", existing: "1K", "64MB"), large = Mix("", existing: "1M", "64MB");

        Assert.Equal(0, small.Storage.ReadsPerTransaction);
        Assert.InRange(large.Storage.ReadsPerTransaction!.Value, 1.7, 2.1);
        Assert.InRange(large.Storage.StateBytes!.Value, 1e9, 1.1e9);
    }

    private static RunResult Mix(string more, string existing, string cache) => Given.Result($$"""
        duration: 2s
        warmup: 0s
        deployment: { containers: [ { role: validator, count: 3, cores: 4, memory: 2GB }, { role: business, cores: 4, memory: 2GB } ] }
        batching: { maxDelay: 100ms }
        storage: { state: memory, cache: {{cache}} }
        workload:
          accounts: { count: 600 }
          records: { existing: {{existing}} }
          mix: [ { name: trade, share: 100%, cpu: 200us, writes: 0, records: { reads: 1, changes: 1, creates: 1, size: 1KB } } ]
          stages: [ { rate: 200/s, for: rest } ]
        {{more}}
        """);
}
