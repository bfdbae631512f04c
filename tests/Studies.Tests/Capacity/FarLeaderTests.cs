using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Tests.Advice;

namespace Aurigraph.Studies.Tests.Capacity;

public sealed class FarLeaderTests
{
    /// <summary>Finality is about 130 ms with a leader in Europe, 220 ms with one in America, and 400 ms with one in Asia.</summary>
    private const string ThreeRegions = """
        schema: aurigraph.sim/1
        name: regions
        warmup: 2s
        duration: 4s
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 1GB, region: eu-central }
            - { role: validator, cores: 2, memory: 1GB, region: us-east }
            - { role: validator, cores: 2, memory: 1GB, region: ap-northeast }
            - { role: business, cores: 2, memory: 1GB, region: eu-central }
        network: wan-3-regions
        consensus: { electionTimeout: 600ms, heartbeat: 100ms }
        workload: { stages: [ { rate: 500/s, for: rest } ] }
        """;

    [Theory]
    [InlineData(300, false)]
    [InlineData(600, true)]
    public async Task A_probe_judges_finality_with_the_slowest_leader_whatever_its_seed(int limitMs, bool isSustained)
    {
        ExperimentDefinition design = DrawnNeed.Read(ThreeRegions, [$"thresholds=[finality.p95 < {limitMs}ms]"]).Experiment;
        var probe = new LoadProbe(new SimulatedProbes(1, null), design.Thresholds);

        for (ulong seed = 1; seed <= 4; seed++)
        {
            Probe answer = await probe.AskAsync(design, 500, seed, CancellationToken.None);
            Assert.True(answer.IsSustained == isSustained, $"seed {seed}: p95 is {answer.Finality.P95} ms; {answer.Reason}");
        }
    }
}
