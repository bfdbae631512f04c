using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Measurement;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Runs.Tests.Jobs;

public sealed class SimulationJobTests
{
    [Theory]
    [InlineData(50, false)]
    [InlineData(200, true)]
    public void A_probe_ends_as_soon_as_its_verdict_is_clear_and_agrees_with_the_whole_run(int rate, bool fails)
    {
        var job = new SimulationJob(ScenarioReader.ReadText($$"""
            schema: aurigraph.sim/1
            name: hundred-a-second
            warmup: 2s
            duration: 30s
            deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 2GB }, { role: business, cores: 2, memory: 2GB } ] }
            storage: { engine: memory }
            costs: { base: free, applyPerTransaction: 10ms }
            workload: { stages: [ { rate: {{rate}}/s, for: rest } ] }
            thresholds: [ finality.p95 < 200ms ]
            """, "hundred-a-second.yaml", []).Experiment!);

        RunResult whole = job.Run(CancellationToken.None);
        var length = new ProbeLength(Duration.FromSeconds(2), Duration.FromSeconds(1), Duration.FromSeconds(10), Duration.FromSeconds(30));
        RunResult watched = JobJson.Read<SimulationJob>(JobJson.Write(job with { End = new EarlyEnd(length) })).Run(CancellationToken.None);

        Assert.Equal((fails, fails), (!whole.Thresholds[0].Passed, watched.Partial));
        Assert.InRange(watched.Steadiness!.WindowSeconds!.Value, fails ? 1 : 10, fails ? 2 : 15);
        Assert.Equal(whole.Steadiness!.Final.Take(watched.Steadiness.Final.Count), watched.Steadiness.Final);
        Assert.Equal(fails, watched.Finality.Unfinished > 0);
        Assert.Empty(watched.Safety.Violations);
    }
}
