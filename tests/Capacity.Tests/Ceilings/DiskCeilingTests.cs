using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class DiskCeilingTests
{
    private const string SlowSyncs = "costs.diskSyncLatency=2ms";

    /// <summary>Keeps the threads of the nodes from being the next limit.</summary>
    private const string FastCores = "machine.coreSpeed=4";

    [Theory]
    [InlineData("20K/s")]
    [InlineData("1M/s")]
    public void The_warning_names_the_ceiling_whatever_the_load(string rate)
    {
        ScenarioReading reading = ScenarioReader.Read("option-b", [$"workload.stages=[{{rate: {rate}, for: rest}}]"]);
        Assert.True(reading.IsValid);
        Ceiling ceiling = Given.Ceiling(reading.Experiment, Resources.DiskBandwidth);
        Assert.Contains($"at most {ceiling.Tps:0} transactions", reading.Warnings.Single(w => w.Code == "storage.disk-below-load").Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_disk_without_validators_does_not_limit_commits()
    {
        ExperimentDefinition experiment = Given.Catalog("option-b", "deployment.containers[0].storage.cache=1GB",
            "deployment.containers[0].memory=2GB", FastCores);
        Ceiling ofFollowers = Given.Ceiling(experiment, Resources.StreamDisk);
        Assert.False(ofFollowers.BoundsCommits);
        Assert.True(CeilingLadder.Lowest(experiment)!.Tps > 2 * ofFollowers.Tps);
    }

    [Theory]
    [InlineData("baseline")]
    [InlineData("option-a")]
    [InlineData("option-b")]
    [InlineData("option-c")]
    public void The_lowest_ceiling_of_a_plan_is_that_of_its_disks(string name) =>
        Assert.Equal(Resources.DiskBandwidth, CeilingLadder.Of(Given.Catalog(name))[0].Resource);

    [Theory]
    [Trait("Category", "slow")]
    [InlineData("baseline")]
    [InlineData("option-a")]
    [InlineData("option-b")]
    [InlineData("option-c")]
    [InlineData("baseline-one-host")]
    [InlineData("option-a", "consensus.dissemination=leader")]
    public void Validators_that_share_a_disk_have_their_knee_within_15_percent_of_its_ceiling(string name, params string[] changes)
    {
        ExperimentDefinition experiment = Given.Catalog(name, ["safety.checks=off", .. changes]);
        double ceiling = Given.Ceiling(experiment, Resources.DiskBandwidth).Tps;
        Assert.InRange(LongestLagMs(experiment, ceiling / 1.15), 0, 200);
        Assert.InRange(LongestLagMs(experiment, ceiling / 0.85), 300, double.MaxValue);
    }

    /// <summary>Queues are then long well below the ceiling, so finality limits the load first.</summary>
    [Fact]
    [Trait("Category", "slow")]
    public void A_disk_that_mostly_syncs_carries_three_quarters_of_its_ceiling()
    {
        ExperimentDefinition experiment = Given.Catalog("option-a", "safety.checks=off", "costs.diskSyncLatency=2ms");
        double ceiling = Given.Ceiling(experiment, Resources.DiskBandwidth).Tps;
        Assert.InRange(LongestLagMs(experiment, ceiling * 0.75), 0, 200);
        Assert.InRange(LongestLagMs(experiment, ceiling * 1.1), 300, double.MaxValue);
    }

    /// <summary>Origins then wait for credit, and send their large batches in bursts.</summary>
    [Fact]
    [Trait("Category", "slow")]
    public void Far_above_its_ceiling_Option_B_commits_almost_as_much_as_if_syncs_were_free()
    {
        ExperimentDefinition experiment = Given.Catalog("option-b", "warmup=2s", "duration=20s", "drain=100ms", "safety.checks=off");
        double ceiling = Given.Ceiling(Given.Catalog("option-b", "costs.diskSyncLatency=0ms"), Resources.DiskBandwidth).Tps;
        Assert.InRange(Given.Run(experiment, 100_000).Throughput.CommittedTps / ceiling, 0.95, 1.01);
    }

    [Theory]
    [InlineData("batching.maxDelay=2s")]
    [InlineData("consensus.appendDelay=100ms")]
    [InlineData("storage.sync=none")]
    public void Fewer_syncs_raise_the_ceiling_of_a_disk_that_syncs_slowly(string change) =>
        Assert.InRange(DiskCeiling(SlowSyncs, change), 1.2 * DiskCeiling(SlowSyncs), 1.05 * DiskCeiling("costs.diskSyncLatency=0ms"));

    [Fact]
    public void Small_bodies_cost_no_more_syncs_than_bodies_inside_appends() =>
        Assert.InRange(DiskCeiling(SlowSyncs, "consensus.dissemination=leader") / DiskCeiling(SlowSyncs), 0.95, 1.01);

    [Fact]
    public void Latencies_that_vary_part_the_writes_of_one_append_and_lower_the_ceiling() =>
        Assert.InRange(DiskCeiling(SlowSyncs, "network.default.latency={ distribution: uniform, min: 1ms, max: 5ms }")
            / DiskCeiling(SlowSyncs, "network.default.latency=3ms"), 0.3, 0.9);

    /// <summary>Ceilings are found by a search that relies on this.</summary>
    [Theory]
    [InlineData("option-b", "30us")]
    [InlineData("option-c", "200us")]
    [InlineData("option-a", "2ms")]
    [InlineData("option-b-one-host", "2ms")]
    [InlineData("million", "2ms")]
    public void The_use_of_a_disk_rises_with_the_rate(string name, string sync)
    {
        var layout = new Layout(Given.Catalog(name, $"costs.diskSyncLatency={sync}"), 0);
        (DemandModel model, DiskTime disk) = (new(layout), new(layout, layout.ValidatorMachines[0]));
        double[] uses = [.. Enumerable.Range(-30, 150).Select(step => disk.Busy(model.At(Math.Pow(10, step / 10.0))))];
        Assert.All(uses, use => Assert.True(double.IsFinite(use)));
        Assert.Equal(uses.Order(), uses);
    }

    /// <summary>Half of a node's write buffer holds 25,600 transactions, which touch all 8 MB of balances. They go to the store's log and
    /// to its files: 625 B per transaction beside 314 B of the log, for each of five nodes.</summary>
    [Fact]
    public void Full_write_buffers_bring_checkpoints_forward()
    {
        ExperimentDefinition experiment =
            Given.Catalog("option-b", "storage.state=memory", "storage.nonces=any",
                "costs.diskBandwidth=2GB/s", "costs.diskSyncLatency=0ms");
        double withItsMemory = Given.Ceiling(experiment, Resources.DiskBandwidth).Tps;
        double withPlenty = Given.Ceiling(experiment with { ModelsProcessMemory = false }, Resources.DiskBandwidth).Tps;
        Assert.InRange(withPlenty / (2e9 / (5 * (625 + 314))), 0.85, 1);
        Assert.True(withItsMemory < withPlenty / 2, "a small container lets fewer changes wait");
    }

    private static double DiskCeiling(params string[] changes) =>
        Given.Ceiling(Given.Catalog("option-b", changes), Resources.DiskBandwidth).Tps;

    /// <summary>How far the slowest validator falls behind in a few seconds of a load that begins after the first election.</summary>
    private static double LongestLagMs(ExperimentDefinition scenario, double tps)
    {
        var second = Duration.FromSeconds(1);
        var load = new SteadyLoad(tps, second, second * 4L) { Quiet = second, Drain = second };
        RunResult result = SimulationRun.Execute(load.On(scenario), new RunIdentity("test", new MachineEnvironment("", "", 1, ""))).Result;
        return result.Nodes.Where(n => n.Id.Role == NodeRole.Validator).Max(n => n.LagMs.Max!.Value);
    }
}
