using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>The nodes that a validator's restart leaves behind catch up under load.</summary>
public sealed class RestartLagTests
{
    private const double CaughtUpMs = 500;

    [Theory]
    [InlineData("leader")]
    [InlineData("follower")]
    public void Eight_subscribers_catch_up_from_a_disk_that_could_not_read_the_stream_for_each(string victim) =>
        AssertCaughtUp(Given.Result($$"""
            warmup: 2s
            duration: 14s
            deployment:
              containers:
                - { role: validator, count: 3, cores: 4, memory: 384MB }
                - { role: business, count: 2, cores: 4, memory: 1GB }
                - { role: slim, count: 6, cores: 2, memory: 1GB }
            storage: { state: memory, checkpointInterval: 5s }
            costs: { diskBandwidth: 200MB/s }
            batching: { maxDelay: 20ms }
            workload: { transactionSize: 40KB, accounts: { count: 10K }, stages: [ { rate: 1500/s, for: rest } ] }
            faults: [ { at: 4s, crash: {{victim}}, restartAfter: 3s } ]
            """), second: 16);

    [Fact]
    public void The_lag_of_a_paused_node_grows_with_time_and_a_node_that_is_down_has_none()
    {
        RunResult result = Given.Result("""
            warmup: 1s
            duration: 7s
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, cores: 2, memory: 1GB }
                - { role: slim, count: 2, cores: 2, memory: 1GB }
            workload: { stages: [ { rate: 200/s, for: rest } ] }
            faults: [ { at: 1s, pause: slim-1, for: 2500ms }, { at: 1s, crash: slim-2, restartAfter: 2500ms } ]
            """);

        Given.Within(0.05, 2_000, result.Resources[^2].Rows[2].LagMs!.Value);
        Assert.Null(result.Resources[^1].Rows[2].LagMs);
        AssertCaughtUp(result, second: 8);
    }

    [Theory]
    [InlineData("1MB", "4GB", 0.4, false)]
    [InlineData("256KB", "4GB", 1, true)]
    [InlineData("64MB", "160MB", 1, true)]
    public void A_window_that_limits_the_stream_on_a_long_path_is_the_bottleneck(string window, string memory, double use, bool lags)
    {
        RunResult result = Given.Result($$"""
            warmup: 2s
            duration: 5s
            deployment:
              containers:
                - { role: validator, cores: 8, memory: {{memory}}, region: here }
                - { role: business, cores: 4, memory: 1GB, region: here }
                - { role: slim, count: 4, nodes: 10, cores: 8, memory: 4GB, region: there }
            network: { nic: 25Gbps, window: {{window}}, links: [ { from: here, to: there, latency: 200ms } ] }
            storage: { state: memory, writeBuffer: 16MB }
            batching: { maxDelay: 50ms }
            workload: { transactionSize: 2KB, accounts: { count: 1K }, stages: [ { rate: 500/s, for: rest } ] }
            """);

        Assert.Equal(("window", Bottleneck.StreamWindow, "slim-1"),
            (result.Bottleneck.Resource, result.Bottleneck.Part, result.Bottleneck.Where));
        Given.Within(0.12, use, result.Bottleneck.Utilisation);
        Assert.Equal(lags, result.Resources[^1].Rows[5].LagMs > CaughtUpMs);
    }

    /// <summary>Asserts that in the last three seconds before a time, the load was sustained and no node lagged.</summary>
    internal static void AssertCaughtUp(RunResult result, int second)
    {
        Range last = (second - 3)..second;
        Assert.All(result.Nodes, node => Assert.True(node.Up, $"{node.Id} is down."));
        Given.Within(0.05, result.Timeline.Take(last).Sum(row => row.OfferedTps), result.Timeline.Take(last).Sum(row => row.CommittedTps));
        foreach (ResourceSeries series in result.Resources)
        {
            double? lagMs = series.Rows.Take(last).Max(row => row.LagMs);
            Assert.True(lagMs <= CaughtUpMs, $"{series.Container} lags by {lagMs:0} ms.");
        }
    }
}
