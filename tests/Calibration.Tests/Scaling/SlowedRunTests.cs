using Aurigraph.Measurement;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Calibration.Tests.Scaling;

public sealed class SlowedRunTests
{
    [Theory]
    [InlineData("workload.stages=[{ rate: 5/s, for: rest }]")]
    [InlineData("workload.arrival={ rates: [1, 3, 1, 2] }")]
    [InlineData("network={ nic: 10Mbps, default: { latency: 2ms, loss: 0.01 } }")]
    [InlineData("faults=[{ at: 1s, crash: business-1, restartAfter: 500ms }]")]
    public void Without_costs_a_scale_model_does_the_same_work_further_apart(string change)
    {
        // An election time-out that hardly varies makes both runs elect their leader at the same time.
        string[] common = ["costs=free", "warmup=1s", "duration=3s", "network=lan-1g",
            "consensus.electionTimeout={ min: 120ms, max: 130ms }", change];
        RunResult full = Run(common), slow = Run([.. common, "live.slowdown=50"]);

        Assert.Equal(1, (double)slow.Throughput.Final / full.Throughput.Final, 0.02);
        Assert.Equal(50, slow.Finality.P50!.Value / full.Finality.P50!.Value, 2.5);
        Assert.Equal(full.Health.PassRate, slow.Health.PassRate, 0.1);
        // A timer that is not stretched would fire 50 times as often, and send as many more messages.
        Assert.Equal(1, (double)slow.Nodes.Sum(n => n.EgressBytes) / full.Nodes.Sum(n => n.EgressBytes), 0.1);
    }

    [Fact]
    public void Only_the_summary_of_a_scale_model_has_the_factor_and_scaled_limits()
    {
        const string Limit = "thresholds=[committedTps >= 900]";
        RunResult slow = Run(Limit, "live.slowdown=4");

        Assert.Equal(4, (double)SummaryDocument.Build(slow)["slowdown"]!);
        Assert.Equal(225, (double)SummaryDocument.Build(slow)["thresholds"]![0]!["scaledLimit"]!);
        Assert.True(slow.Thresholds[0].Passed);
        Assert.DoesNotContain("slowdown", SummaryDocument.Text(SmallRun.Run.Result), StringComparison.Ordinal);
    }

    [Fact]
    public void Nodes_accept_each_other_only_at_the_same_slowdown()
    {
        Assert.Equal(Digest(), Digest("live.slowdown=1", "live.emulateNetwork=true"));
        Assert.Equal(Digest("live.slowdown=2"), Digest("live.slowdown=2.0", "live.basePort=9000"));
        Assert.NotEqual(Digest(), Digest("live.slowdown=2"));
        Assert.NotEqual(Digest("live.slowdown=2"), Digest("live.slowdown=3"));
    }

    private static ScenarioReading Read(string[] overrides) => ScenarioReader.ReadText(ScenarioFolder.Small, "small.yaml", overrides);

    private static string Digest(params string[] overrides) => Convert.ToHexString(ScenarioDigest.Of(Read(overrides).ResolvedYaml).Span);

    private static RunResult Run(params string[] overrides)
    {
        ScenarioReading reading = Read(overrides);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return Simulator.Run(new LoadedScenario("small.yaml", overrides, reading.Experiment, reading), null, null, default).Result;
    }
}
