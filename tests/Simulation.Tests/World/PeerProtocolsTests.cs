using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.World;

public sealed class PeerProtocolsTests
{
    private const string Network = """
        warmup: 0s
        duration: 4s
        drain: 30s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
            - { role: slim, count: 2, cores: 2, memory: 1GB }
        network: { default: { latency: 250us } }
        batching: { maxDelay: 20ms }
        workload: { accounts: { count: 200 }, stages: [ { rate: 100/s, for: rest } ] }
        safety: { liveness: on }

        """;

    private const string Full = Network + "simulation: { detail: full, segmentSize: 4KB }\n";

    [Theory]
    [InlineData("storedProtocol: 7", ", { at: 1s, restart: slim-2 }", true)]
    [InlineData("storedProtocol: 7", "", false)]
    [InlineData("founding: true", "", true)]
    public void Only_a_network_with_an_older_version_takes_no_transfers_until_all_nodes_run(string start, string restart, bool isUsed)
    {
        string scenario = Network + $$"""
            simulation: { detail: full, {{start}} }
            faults: [ { at: 0s, crash: slim-2 }{{restart}} ]
            """;

        Assert.Equal(isUsed, Given.Result(scenario).Throughput.Committed > 0);
        Assert.Equal(isUsed, LogOf(scenario).Contains($"all nodes speak protocol version {PeerVersions.Newest}", StringComparison.Ordinal));
    }

    [Fact]
    public void A_slim_node_that_lost_its_disk_gets_its_archive_from_another() => Assert.Contains("has filled in", LogOf(Full + """
        consensus: { retainedEntries: 1 }
        faults: [ { at: 2s, crash: slim-1, restartAfter: 500ms, disk: wiped } ]
        """), StringComparison.Ordinal);

    [Fact]
    public void A_client_that_follows_the_recipe_learns_each_outcome_although_its_nodes_crash() =>
        Assert.Contains("client", Given.Result(Network + """
            simulation: { detail: full, irregular: 10% }
            storage: { nonces: ordered, state: memory, checkpointInterval: 300ms }
            faults: [ { from: 500ms, every: 700ms, until: 3s, crash: business-1, restartAfter: 200ms } ]
            """).Safety.Checked);

    /// <summary>The disk hangs for longer than the retention, and the segments that waited for it are new when it comes back.</summary>
    [Fact]
    public void A_wait_for_the_disk_does_not_age_what_is_archived_after_it() => Assert.Empty(Given.Unjudged(Full + """
        storage: { retention: 1s }
        faults: [ { at: 500ms, stall: slim-1, for: 2s } ]
        """).Safety.Violations);

    private static string LogOf(string scenario)
    {
        Assert.Empty(Given.Unjudged(scenario).Safety.Violations);
        return string.Join('\n', Given.Log(scenario));
    }
}
