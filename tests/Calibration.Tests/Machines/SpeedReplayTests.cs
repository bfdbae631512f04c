using Aurigraph.Calibration.Machines;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;

namespace Aurigraph.Calibration.Tests.Machines;

public sealed class SpeedReplayTests
{
    private const string Busy = """
        schema: aurigraph.sim/1
        name: busy
        warmup: 2s
        duration: 4s
        deployment: { containers: [ { role: validator, cores: 1, memory: 1GB }, { role: business, cores: 1, memory: 1GB } ] }
        storage: { state: memory }
        mempool: { maxTransactions: 200 }
        costs: { base: free, verifySignature: 1ms, machineSpeed: 0.5 }
        workload: { accounts: { count: 1K }, stages: [ { rate: 0/s, for: 1s }, { rate: 750/s, for: rest } ] }
        """;

    [Fact]
    public void One_slow_second_causes_a_queue_although_the_mean_speed_is_enough()
    {
        Assert.InRange(Run(Busy, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5).Finality.P95!.Value, 1, 60);
        Assert.InRange(Run(Busy, 0.5, 0.5, 0.6, 0.2, 0.6, 0.6).Finality.P95!.Value, 200, 700);
    }

    [Fact]
    public void An_overload_commits_what_the_mean_speed_allows()
    {
        RunResult result = Run(Busy.Replace("750/s", "2K/s", StringComparison.Ordinal), 0.9, 0.5, 0.5, 0.2, 0.3, 0.6);

        Assert.Equal(800, result.Throughput.CommittedTps, tolerance: 40);
    }

    private static RunResult Run(string text, params double[] speeds)
    {
        ExperimentDefinition experiment = ScenarioReader.ReadText(text, "busy.yaml").Experiment!;
        var measured = MachineSpeed.Of(
            [.. speeds.Select((speed, second) => new SpeedRow(second, 1, speed, 0))], experiment.Warmup, experiment.LoadTime);
        return new SimulationJob(SpeedReplay.On(experiment, measured)!).Run(CancellationToken.None);
    }
}
