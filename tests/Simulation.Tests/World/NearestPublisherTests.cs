using System.Globalization;
using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>A node follows the nearest validator that keeps up. validator-3 is nearest to business-1, then validator-2, and validator-1
/// leads.</summary>
public sealed class NearestPublisherTests
{
    private const string Zones = """
        warmup: 1s
        drain: 2s
        crypto: { scheme: none }
        consensus: { protocol: sequencer }
        batching: { maxDelay: 50ms }
        storage: { state: memory, checkpointInterval: 5s }
        costs: { applyPerTransaction: 500us }
        network: { window: 2MB }
        workload: { accounts: { count: 1K }, stages: [ { rate: 1K/s, for: rest } ] }
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 1GB, zone: a }
            - { role: validator, cores: 2, memory: 1GB, zone: b }
            - { role: validator, cores: 2, memory: 1GB, zone: c }
            - { role: business, cores: 2, memory: 1GB, zone: c }

        """;

    [Theory]
    [InlineData("slow: validator-3, cpu: 0.2")]
    [InlineData("slow: validator-3, disk: 0.0001")]
    [InlineData("stall: validator-3")]
    [InlineData("partition: [[validator-3], [validator-1, validator-2]]")]
    [InlineData("link: { from: validator-3, to: business-1 }, bandwidth: 1Mbps, oneWay: true")]
    [InlineData("link: { from: validator-1, to: validator-3 }, latency: 3s")]
    public void A_node_leaves_a_publisher_that_lags(string fault)
    {
        RunResult result = Given.Result(Zones + $$"""
            duration: 12s
            faults: [ { at: 2s, {{fault}}, for: 1h } ]
            """);
        Assert.InRange(result.Nodes[^1].LagMs.Max!.Value, 0, 2_500);
    }

    [Fact]
    public void A_node_follows_the_leader_if_no_other_validator_keeps_up() => Assert.Equal(["validator-1"], Turns("12s", """
        { at: 2s, slow: validator-3, cpu: 0.2, for: 1h }, { at: 2s, slow: validator-2, cpu: 0.2, for: 1h }
        """));

    [Theory]
    [InlineData("crash: validator-3, restartAfter: 2s")]
    [InlineData("slow: validator-3, cpu: 0.2, for: 3s")]
    public void A_node_returns_to_the_nearest_validator_once_that_keeps_up_again(string fault) =>
        Assert.Equal(["validator-2", "validator-3"], Turns("16s", $"{{ at: 2s, {fault} }}"));

    [Fact]
    public void A_node_returns_ever_more_rarely_to_a_validator_that_answers_well_but_delivers_badly() => Assert.InRange(
        Turns("60s", "{ at: 2s, link: { from: validator-3, to: business-1 }, bandwidth: 1Mbps, oneWay: true, for: 1h }").Length, 1, 5);

    [Theory]
    [InlineData("{ at: 2s, slow: business-1, cpu: 0.2, for: 1h }")]
    [InlineData("{ at: 2s, slow: validator-1, cpu: 0.2, for: 1h }")]
    [InlineData("{ at: 2s, slow: validator-1, cpu: 0.2, for: 1h }, { at: 2s, slow: validator-2, cpu: 0.2, for: 1h }, "
        + "{ at: 2s, slow: validator-3, cpu: 0.2, for: 1h }")]
    public void A_node_stays_if_no_other_validator_would_help(string faults) => Assert.Empty(Turns("20s", faults));

    [Fact]
    public void A_node_whose_own_link_is_slow_tries_one_other_validator() => Assert.Single(Turns("20s", string.Join(", ",
        Enumerable.Range(1, 3).Select(n => string.Create(CultureInfo.InvariantCulture,
            $"{{ at: 2s, link: {{ from: validator-{n}, to: business-1 }}, bandwidth: 1Mbps, oneWay: true, for: 1h }}")))));

    [Fact]
    public void A_node_whose_event_loop_is_overloaded_tries_at_most_one_other_validator() => Assert.InRange(Given.Log("""
        warmup: 1s
        duration: 12s
        drain: 100ms
        crypto: { scheme: none }
        deployment:
          containers:
            - { role: validator, count: 4, cores: 8, memory: 4GB }
            - { role: business, cores: 4, memory: 4GB }
        consensus: { electionTimeout: 600ms, heartbeat: 100ms }
        batching: { maxDelay: 20ms }
        mempool: { maxTransactions: 1000 }
        costs: { messagePerByte: 500ns }
        workload: { transactionSize: 500B, stages: [ { rate: 1500/s, for: rest } ] }
        """).Count(line => line.Contains("turns from", StringComparison.Ordinal)), 0, 1);

    [Fact]
    public void A_slim_node_rather_lags_than_leaves_a_gap_in_its_archive()
    {
        string scenario = Zones.Replace("protocol: sequencer", "protocol: sequencer, retainedEntries: 2", StringComparison.Ordinal)
            .Replace("checkpointInterval: 5s", "checkpointInterval: 100ms", StringComparison.Ordinal) + """
                - { role: slim, cores: 2, memory: 1GB, zone: c }
            duration: 8s
            faults: [ { at: 2s, link: { from: validator-3, to: slim-1 }, bandwidth: 1Mbps, oneWay: true, for: 4s } ]
            """;
        string[] log = [.. Given.Log(scenario).Where(line => line.Contains("slim-1  ", StringComparison.Ordinal))];
        Assert.Contains(log, line => line.Contains("turns from validator-3", StringComparison.Ordinal));
        Assert.DoesNotContain(log, line => line.Contains("restores a snapshot", StringComparison.Ordinal));
    }

    /// <summary>The validators to which business-1 turns, in order.</summary>
    private static string[] Turns(string duration, string faults) =>
    [
        .. Given.Log(Zones + $"duration: {duration}\nfaults: [ {faults} ]")
            .Where(line => line.Contains("turns from", StringComparison.Ordinal)).Select(line => line.Split(" to ")[1].Split(' ')[0]),
    ];
}
