using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Tests;

public sealed class TcpBuffersTests
{
    private const string Near = "network.links[0].latency=1ms";

    /// <summary>40 MB/s, and a round trip of 200 ms to the archive.</summary>
    private const string Far = """
        schema: aurigraph.sim/1
        name: far
        deployment:
          containers:
            - { role: validator, count: 3, cores: 4, memory: 4GB, region: here }
            - { role: business, count: 2, cores: 4, memory: 4GB, region: here }
            - { role: slim, cores: 4, memory: 4GB, region: there }
        network: { window: 64MB, links: [ { from: here, to: there, latency: 100ms } ] }
        crypto: { scheme: none }
        workload: { transactionSize: 1KB, stages: [ { rate: 40K/s, for: rest } ] }
        """;

    [Theory]
    [InlineData(16, "validator-1 and slim-1")]
    [InlineData(6, "validator-1 and slim-1", "network.window=3MB")]
    [InlineData(8, "validator-1 and slim-1", "network.links[0].bandwidth=160Mbps")]
    [InlineData(32, "validator-1 and slim-1", "workload.arrival={ burst: { factor: 2, on: 1s, off: 3s } }")]
    [InlineData(8, "validator-1 and validator-2", Near, "network.default.latency=50ms")]
    [InlineData(8, "validator-3 and business-2", "network.links=[ { from: validator-3, to: business-2, latency: 50ms } ]")]
    [InlineData(8, "the load driver and a node", Near, "workload.client.latency=100ms")]
    public void Buffers_must_hold_twice_what_the_fullest_connection_has_in_flight(double megabytes, string ends, params string[] changes)
    {
        ScenarioReading reading = Read(changes);

        Assert.Equal(megabytes, TcpBuffers.Of(reading.Experiment!)!.LeastBytes / 1e6, precision: 2);
        Assert.Contains(ends, reading.Warnings.Single(w => w.Code == "network.kernel-buffers").Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Near)]
    [InlineData("workload.stages[0].rate=10K/s")]
    [InlineData("deployment.containers[2].follow=headers")]
    [InlineData("network.links=[ { from: business-1, to: business-2, latency: 100ms } ]")]
    public void A_large_window_that_the_load_does_not_fill_needs_nothing(string change) =>
        Assert.Null(TcpBuffers.Of(Read(change).Experiment!));

    private static ScenarioReading Read(params string[] changes)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Far, "far.yaml", changes);
        Assert.Empty(reading.Errors);
        return reading;
    }
}
