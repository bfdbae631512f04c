using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing.Tests;

/// <summary>The keys with which a seed repairs folders, founds its network, lowers constants and closes.</summary>
public sealed class OperatorTests
{
    private const string Network = """
        schema: aurigraph.sim/1
        name: operated
        warmup: 0s
        duration: 2s
        drain: 60s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, count: 2, cores: 1, memory: 1GB }
        storage: { state: memory, checkpointInterval: 100ms }
        workload: { accounts: { count: 100 }, stages: [{ rate: 100/s, for: rest }] }
        safety: { liveness: on }
        simulation: { detail: full, segmentSize: 8KB, closing: true }

        """;

    public static TheoryData<FolderPart> Parts => [.. Enum.GetValues<FolderPart>().Except([FolderPart.Results])];

    [Theory]
    [MemberData(nameof(Parts))]
    public void A_node_recovers_when_its_folder_is_repaired_as_the_manual_says(FolderPart part)
    {
        string node = part is FolderPart.Outdated or FolderPart.Foreign ? "business-1" : "slim-1";

        SeedRun run = Run($"faults: [{{ at: 1.5s, crash: {node}, restartAfter: 10ms, repair: {part.ToString().ToLowerInvariant()} }}]");

        Assert.Null(run.Finding);
    }

    [Theory]
    [InlineData("10ms")]
    [InlineData("1.5s")]
    public void A_node_whose_application_gives_other_results_stops_and_is_replaced(string at)
    {
        SeedRun run = Run($"faults: [{{ at: {at}, crash: business-1, restartAfter: 10ms, repair: results }}]",
            "application=trial-tokens", "workload.submitTo=validator");

        Assert.Null(run.Finding);
        Assert.Equal(1, run.Coverage.Counts.GetValueOrDefault("repair results"));
    }

    [Fact]
    public void Nodes_get_past_bodies_that_are_damaged_on_the_way() => Assert.Null(Run("", "simulation.damagedBodies=20%").Finding);

    [Fact]
    public void A_run_without_faults_needs_no_retry() => Assert.Null(Run("").Finding);

    [Fact]
    public void A_validator_that_gets_a_snapshot_drops_the_bodies_of_its_old_log()
    {
        SeedRun run = Run("faults: [{ at: 0.5s, pause: validator-3, for: 3.4s }]", "duration=4s",
            "consensus.retainedEntries=4", "consensus.electionTimeout=100ms", "consensus.heartbeat=20ms",
            "simulation.constants=[unreferencedBodyMs=100]");

        Assert.Null(run.Finding);
        Assert.True(run.Coverage.Counts.GetValueOrDefault("log replaced by snapshot") > 0);
    }

    [Fact]
    public void A_network_whose_founder_comes_late_is_not_blamed_for_the_wait()
    {
        SeedRun run = Run("faults: [{ at: 0s, crash: validator-2 }, { at: 30s, restart: validator-2 }]",
            "simulation.founding=true", "duration=31s", "workload.stages=[{ rate: 5/s, for: rest }]");

        Assert.Null(run.Finding);
        Assert.True(run.Coverage.Counts.GetValueOrDefault("leader elected") > 0);
    }

    [Fact]
    public void A_run_that_closes_starts_a_node_that_was_left_down()
    {
        SeedRun run = Run("faults: [{ at: 0.1s, crash: validator-1 }, { at: 0.1s, crash: validator-2 }]");

        Assert.Null(run.Finding);
        Assert.True(run.Coverage.Counts.GetValueOrDefault("leader elected") > 0);
    }

    [Theory]
    [InlineData("simulation.constants=[trailEntrys=16]", "the node has no constant `trailEntrys`; use one of ")]
    [InlineData("simulation.constants=[trailEntries=0]", "`trailEntries` must be ")]
    [InlineData("simulation.constants=[trailEntries]", "such as `trailEntries=16`")]
    [InlineData("safety.liveness=off", "simulation.closing")]
    public void A_wrong_key_gets_an_error_with_a_remedy(string change, string error) =>
        Assert.Contains(error, Assert.Single(ScenarioReader.ReadText(Network, "operated.yaml", [change]).Errors).ToString(),
            StringComparison.Ordinal);

    private static SeedRun Run(string faults, params string[] changes) =>
        SeedRun.Execute(1, ScenarioReader.ReadText(Network + faults, "operated.yaml", changes), CancellationToken.None);
}
