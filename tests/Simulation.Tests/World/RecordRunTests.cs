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
}
