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
    [InlineData(7, true)]
    [InlineData(6, false)]
    public void A_network_uses_a_new_version_only_when_all_nodes_are_upgraded(int upgraded, bool isUsed)
    {
        string[] nodes = ["validator-1", "validator-2", "validator-3", "business-1", "business-2", "slim-1", "slim-2"];
        IEnumerable<string> faults = nodes.Take(upgraded)
            .Select((node, i) => $"{{ at: {400 * (i + 1)}ms, crash: {node}, restartAfter: 50ms, upgrade: true }}");

        string log = LogOf(Full + $"live: {{ protocolVersion: 4 }}\nfaults: [ {string.Join(", ", faults)} ]");

        Assert.Equal(isUsed, log.Contains($"all nodes speak protocol version {PeerVersions.Newest}", StringComparison.Ordinal));
    }

    [Fact]
    public void A_run_warns_of_the_nodes_that_an_upgrade_has_left_out() => Assert.StartsWith(
        "validator-2 and 5 other nodes were not upgraded from protocol version 4.",
        Given.Result(Full + """
            live: { protocolVersion: 4 }
            faults: [ { at: 1s, crash: validator-1, restartAfter: 50ms, upgrade: true } ]
            """).Warnings.Single(w => w.Code == "faults.upgrade-unfinished").Text,
        StringComparison.Ordinal);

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
