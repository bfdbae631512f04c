using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class ClientStreamsTests
{
    [Theory]
    [InlineData("protocol: driver", 1e5, null)]
    [InlineData("protocol: grpc-batch", 0, null)]
    [InlineData("protocol: grpc-batch, latency: 0ms", 1e3,
        "With a round trip of 1 ms, clients need at least 1 connection to each of the 2 admitting nodes, "
        + "with 1 stream of SubmitBatches on it.")]
    [InlineData("protocol: grpc-batch, latency: 10ms", 1e5,
        "With a round trip of 20 ms, clients need at least 1 connection to each of the 2 admitting nodes, "
        + "with 8 streams of SubmitBatches on it.")]
    [InlineData("protocol: grpc-batch, latency: 10ms, failover: true", 1e6,
        "With a round trip of 20 ms, clients need at least 2 connections to each of the 2 admitting nodes, "
        + "with 79 streams of SubmitBatches on each.")]
    [InlineData("protocol: grpc, latency: 10ms", 7_490,
        "With a round trip of 20 ms, clients need at least 2 connections to each of the 2 admitting nodes, "
        + "with 75 calls at a time on each.")]
    [InlineData("protocol: http, latency: 10ms", 990,
        "With a round trip of 20 ms, clients need at least 20 connections to each of the 2 admitting nodes.")]
    public void The_advice_follows_the_protocol_the_round_trip_and_the_busiest_node(string client, double tps, string? advice)
    {
        ScenarioReading reading = ScenarioReader.ReadText($$"""
            schema: aurigraph.sim/1
            name: pair
            deployment: { containers: [ { role: validator, cores: 2, memory: 2GB }, { role: business, count: 2, cores: 2, memory: 2GB } ] }
            crypto: { scheme: none }
            workload: { transactionSize: 250B, client: { {{client}} }, stages: [ { rate: 1K/s, for: rest } ] }
            """, "pair.yaml");

        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        Assert.Equal(advice, ClientStreams.Advice(reading.Experiment, tps));
    }
}
