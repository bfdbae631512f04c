using Aurigraph.Consensus;
using Aurigraph.Scenarios.Keys;

namespace Aurigraph.Scenarios.Tests.Keys;

public sealed class ConsensusKeysTests
{
    [Fact]
    public void Protocols_refuse_only_keys_that_exist() =>
        Assert.Empty(OrderingProtocols.All.SelectMany(p => p.UnknownKeys).Except(ConsensusKeys.Group.Keys.Select(k => k.Name)));

    [Fact]
    public void Protocols_refuse_only_faults_that_exist() =>
        Assert.Empty(OrderingProtocols.All.SelectMany(p => p.UnknownFaults)
            .Except(FaultKeys.Kinds.SelectMany(k => k.Group.Keys).Select(k => k.Name)));

    [Fact]
    public void The_sequencer_may_have_a_slow_disk() => Assert.Empty(ScenarioReader.ReadText("""
        schema: aurigraph.sim/1
        name: slow-disk
        deployment: { containers: [{ role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB }] }
        consensus: { protocol: sequencer }
        workload: { stages: [{ rate: 10/s, for: rest }] }
        faults: [{ at: 1s, slow: validator-1, disk: 0.1, for: 1s }]
        """, "slow-disk.yaml").Errors);
}
