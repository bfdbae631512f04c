using Aurigraph.Capacity.Planning;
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
        var probe = new Trial(new SimulatedProbes(1, null), design.Thresholds);

        for (ulong seed = 1; seed <= 4; seed++)
        {
            Probe answer = await probe.AskAsync(design, 500, seed, CancellationToken.None);
            Assert.True(answer.IsSustained == isSustained, $"seed {seed}: p95 is {answer.Finality.P95} ms; {answer.Reason}");
        }
    }

    [Fact]
    public async Task If_the_farthest_validator_cannot_win_a_probe_takes_the_slowest_that_can()
    {
        // A vote takes 90 ms between Europe and America, and at least 150 ms from Asia.
        ExperimentDefinition design = DrawnNeed.Read(ThreeRegions, ["consensus={electionTimeout: 120ms, heartbeat: 30ms}"]).Experiment;
        var probe = new Trial(new SimulatedProbes(1, null), []);

        for (ulong seed = 1; seed <= 3; seed++)
            Assert.InRange((await probe.AskAsync(design, 500, seed, CancellationToken.None)).Finality.P50!.Value, 180, 300);
    }

    [Fact]
    public void A_plan_names_the_region_whose_leader_misses_the_limit()
    {
        ExperimentDefinition design = DrawnNeed.Read(ThreeRegions, ["thresholds=[finality.p95 < 300ms]"]).Experiment;

        PlanObstacle? obstacle = Aurigraph.Capacity.Planning.Obstacles.TooSlow(design, new PlanTarget(500, design.Thresholds), stretch: 1);

        Assert.EndsWith("if a validator in ap-northeast leads", obstacle?.Formula, StringComparison.Ordinal);
    }
}
