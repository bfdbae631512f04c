namespace Aurigraph.Simulation.Tests.World;

public sealed class WholeCheckpointJoinTests
{
    [Fact]
    public void A_validator_joins_an_idle_network_whose_last_checkpoint_does_not_know_it() => Assert.Equal(4, Given.Result("""
        warmup: 1s
        duration: 6s
        deployment:
          containers:
            - { role: validator, count: 4, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        costs: free
        consensus: { retainedEntries: 20, promotionLag: 10 }
        storage: { state: memory, checkpointInterval: 3s }
        workload: { accounts: { count: 1K }, stages: [ { rate: 500/s, for: 3500ms }, { rate: 0/s, for: rest } ] }
        faults: [ { at: 4s, join: validator-4 } ]
        """).Consensus.Voters);
}
