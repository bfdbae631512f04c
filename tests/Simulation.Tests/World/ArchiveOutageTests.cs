using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Validators keep what no archive has, down to the reserve of their disks.</summary>
public sealed class ArchiveOutageTests
{
    private const string LongOutage = "{ at: 1s, crash: slim-1, restartAfter: 35s }";

    [Theory]
    [InlineData("sizes", LongOutage)]
    [InlineData("full", LongOutage)]
    [InlineData("full", "{ at: 1ms, crash: slim-1, restartAfter: 7s }")]
    [InlineData("sizes", "{ at: 1s, crash: slim-1, restartAfter: 8s }, { at: 4s, crash: validator-container-1, restartAfter: 1s }")]
    [InlineData("full", "{ at: 1s, crash: slim-1, restartAfter: 8s }, { at: 4s, crash: validator-container-1, restartAfter: 1s }")]
    public void The_only_archive_gets_the_entries_that_it_has_missed_and_no_snapshot(string detail, string faults)
    {
        RunResult result = Given.Result(Scenario(detail, faults));

        Assert.Null(result.LostHistory);
        Assert.DoesNotContain(result.Snapshots, snapshot => snapshot.To.ToString() == "slim-1");
        Assert.Equal(result.Nodes[0].AppliedIndex, result.Nodes[^1].AppliedIndex);
    }

    [Theory]
    [InlineData("sizes")]
    [InlineData("full")]
    public void Nothing_is_lost_while_an_archive_stays_away_and_the_disks_have_room(string detail) =>
        Assert.Null(Given.Result(Scenario(detail, "{ at: 1s, crash: slim-1 }")).LostHistory);

    [Theory]
    [InlineData("validator-1")]
    [InlineData("validator-2")]
    [InlineData("validator-3")]
    public void The_other_validators_send_what_a_snapshot_has_skipped_on_one(string validator)
    {
        RunResult result = Given.Result(Scenario(
            "full", $"{{ at: 1s, crash: slim-1, restartAfter: 8s }}, {{ at: 3s, crash: {validator}, restartAfter: 3s }}"));

        Assert.Null(result.LostHistory);
        Assert.Equal([validator], result.Snapshots.Select(snapshot => snapshot.To.ToString()).Where(node => node != "business-1"));
    }

    [Theory]
    [InlineData("sizes")]
    [InlineData("full")]
    public void Validators_at_their_reserve_go_on_committing_and_the_run_names_the_loss(string detail)
    {
        RunResult result = Given.Result(Scenario(detail, "{ at: 1s, crash: slim-1, restartAfter: 8s }", disk: "600MB"));

        Assert.True(result.LostHistory?.ReachedReserve);
        Assert.Contains(result.Warnings, warning => warning.Code == Warning.HistoryLost);
        Assert.Empty(result.FullDisks);
        Assert.Equal(result.Throughput.Submitted, result.Throughput.Final);
    }

    [Fact]
    public void The_loss_of_the_disk_of_the_only_archive_is_named()
    {
        RunResult result = Given.Result(Scenario("sizes", "{ at: 6s, crash: slim-1, restartAfter: 1s, disk: wiped }"));

        Assert.False(result.LostHistory?.ReachedReserve);
    }

    [Fact]
    public void A_network_without_an_archive_keeps_nothing_for_one()
    {
        RunResult result = Given.Result(Scenario("sizes", "{ at: 1s, crash: slim-1, restartAfter: 8s }", follow: "headers"));

        Assert.Null(result.LostHistory);
        Assert.Contains(result.Snapshots, snapshot => snapshot.To.ToString() == "slim-1");
    }

    private static string Scenario(string detail, string faults, string disk = "100GB", string follow = "full") => $$"""
        warmup: 0s
        duration: 10s
        drain: 60s
        crypto: { scheme: none }
        deployment:
          containers:
            - { role: validator, nodes: 3, cores: 2, memory: 2GB, disk: { size: {{disk}} } }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB, follow: {{follow}} }
        consensus: { retainedEntries: 4 }
        storage: { dataSize: 1MB, writeBuffer: 1MB }
        workload: { accounts: { count: 100 }, stages: [ { rate: 20/s, for: rest } ] }
        simulation: { detail: {{detail}}, closing: true{{(detail == "full" ? ", segmentSize: 4KB" : "")}} }
        safety: { liveness: on }
        faults: [ {{faults}} ]
        """;
}
