using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Measurement;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs.Tests.Jobs;

public sealed class SimulationJobTests
{
    [Theory]
    [InlineData(50, false)]
    [InlineData(200, true)]
    [Trait("Category", "slow")]
    public void A_job_stops_early_only_if_the_whole_run_fails(int rate, bool isHopeless)
    {
        var job = new SimulationJob(ScenarioReader.ReadText($$"""
            schema: aurigraph.sim/1
            name: hundred-a-second
            warmup: 2s
            duration: 4s
            deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 2GB }, { role: business, cores: 2, memory: 2GB } ] }
            storage: { engine: memory }
            costs: { base: free, applyPerTransaction: 10ms }
            workload: { stages: [ { rate: {{rate}}/s, for: rest } ] }
            thresholds: [ finality.p95 < 200ms ]
            """, "hundred-a-second.yaml", []).Experiment!);

        RunResult whole = job.Run(CancellationToken.None);
        RunResult watched = JobJson.Read<SimulationJob>(JobJson.Write(job with { End = EarlyEnd.Hopeless })).Run(CancellationToken.None);

        Assert.Equal((isHopeless, isHopeless), (!whole.Thresholds[0].Passed, watched.Partial));
        Assert.Equal(isHopeless ? 3 : whole.Wall.VirtualSeconds, watched.Wall.VirtualSeconds);
        Assert.Empty(watched.Safety.Violations);
    }
}
