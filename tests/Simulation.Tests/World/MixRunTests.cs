using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Nodes really execute a mix, while they crash or are upgraded.</summary>
public sealed class MixRunTests
{
    [Theory]
    [InlineData("state: disk")]
    [InlineData("state: memory, checkpointInterval: 500ms, nonces: ordered")]
    public void A_mix_gives_every_node_the_state_of_the_plain_model_despite_crashes(string storage)
    {
        RunResult result = Given.Result($$"""
            duration: 3s
            warmup: 0s
            deployment: { containers: [ { role: validator, count: 3, cores: 4, memory: 2GB }, { role: business, cores: 4, memory: 2GB } ] }
            simulation: { detail: full, irregular: 0.3 }
            safety: { liveness: on }
            storage: { {{storage}} }
            node: { applyParallelism: 4 }
            batching: { maxDelay: 50ms, maxBytes: 20KB }
            faults: [ { at: 1s, crash: leader, restartAfter: 300ms }, { at: 2s, crash: business-1, restartAfter: 100ms } ]
            workload:
              accounts: { count: 50 }
              stages: [ { rate: 500/s, for: rest } ]
              mix:
                - { name: transfer, share: 40% }
                - { name: swap, share: 55%, size: 100B, cpu: 100us, reads: 3, writes: 3, hot: { accounts: 2, share: 30% } }
                - { name: document, share: 5%, size: 12KB }
            """);

        Assert.Contains("application", result.Safety.Checked);
        Assert.InRange(result.Throughput.Final, 1_000, 2_500);
        Assert.True(result.Batches.ClosedBy.Bytes > 0);
    }

    [Fact]
    public void Calls_do_not_wait_for_a_validator_that_joins_later()
    {
        RunResult result = Given.Result("""
            duration: 4s
            warmup: 1s
            deployment: { containers: [ { role: validator, count: 4, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
            consensus: { electionTimeout: 250ms }
            simulation: { detail: full }
            faults: [ { at: 4s, join: validator-4 } ]
            workload: { accounts: { count: 50 }, stages: [ { rate: 20/s, for: rest } ], mix: [ { name: c, share: 100%, cpu: 5us } ] }
            """);

        Assert.InRange(result.Finality.P95.GetValueOrDefault(), 1, 500);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(", { at: 1s, restart: slim-1 }", true)]
    public void Calls_enter_the_log_of_an_upgraded_network_only_when_all_nodes_run(string restart, bool isTaken)
    {
        RunResult result = Given.Result($$"""
            duration: 7s
            warmup: 0s
            deployment:
              containers:
                - { role: validator, cores: 2, memory: 1GB }
                - { role: business, cores: 2, memory: 1GB }
                - { role: slim, cores: 2, memory: 1GB }
            simulation: { detail: full, storedProtocol: 5 }
            faults: [ { at: 0s, crash: slim-1 }{{restart}} ]
            workload: { accounts: { count: 50 }, stages: [ { rate: 20/s, for: rest } ], mix: [ { name: c, share: 100%, cpu: 5us } ] }
            """);

        Assert.Equal(isTaken, result.Throughput.Committed > 0);
        Assert.Equal(!isTaken, result.Throughput.Rejected == result.Throughput.Submitted);
    }
}
