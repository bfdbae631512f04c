using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class DiskCeilingTests
{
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
            "deployment.containers[0].memory=2GB");
        Ceiling ofFollowers = Given.Ceiling(experiment, Resources.StreamDisk);
        Assert.False(ofFollowers.BoundsCommits);
        Assert.True(CeilingLadder.Lowest(experiment)!.Tps > 2 * ofFollowers.Tps);
    }

    [Fact]
    [Trait("Category", "slow")]
    public void Option_B_commits_just_below_the_ceiling_of_its_disks()
    {
        ExperimentDefinition experiment = Given.Catalog("option-b", "warmup=2s", "duration=20s", "drain=100ms", "safety.checks=off");
        double ceiling = Given.Ceiling(experiment, Resources.DiskBandwidth).Tps;
        Assert.InRange(Given.Run(experiment, 100_000).Throughput.CommittedTps / ceiling, 0.95, 1.01);
    }

    /// <summary>Half of a node's write buffer holds 25,600 transactions, which touch all 8 MB of balances. They go to the store's log and
    /// to its files: 625 B per transaction beside 314 B of the log, for each of five nodes.</summary>
    [Fact]
    public void Full_write_buffers_bring_checkpoints_forward()
    {
        ExperimentDefinition experiment =
            Given.Catalog("option-b", "storage.state=memory", "costs.diskBandwidth=2GB/s", "costs.diskSyncLatency=0ms");
        double withItsMemory = Given.Ceiling(experiment, Resources.DiskBandwidth).Tps;
        double withPlenty = Given.Ceiling(experiment with { ModelsProcessMemory = false }, Resources.DiskBandwidth).Tps;
        Assert.InRange(withPlenty / (2e9 / (5 * (625 + 314))), 0.85, 1);
        Assert.True(withItsMemory < withPlenty / 2, "a small container lets fewer changes wait");
    }
}
