using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Capacity.Tests.Ceilings;

/// <summary>The volume of a container is a disk of its own in simulations, ceilings and horizons.</summary>
public sealed class VolumeTests
{
    private const string Shared = """
        schema: aurigraph.sim/1
        name: shared
        warmup: 1s
        duration: 4s
        drain: 200ms
        deployment:
          hosts: [ { id: a, cores: 8, memory: 8GB, disk: { bandwidth: 20MB/s, syncLatency: 200us } } ]
          containers:
            - { role: validator, host: a, cores: 2, memory: 1GB }
            - { role: slim, host: a, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        crypto: { scheme: none }
        batching: { maxDelay: 10ms }
        storage: { state: memory, checkpointInterval: 30s }
        workload: { transactionSize: 2KB, accounts: { count: 1K }, stages: [ { rate: 1K/s, for: rest } ] }
        """;

    private const string Archive = "slim-container-1";
    private const string SlowVolume = "deployment.containers[1].volume={ bandwidth: 4MB/s, syncLatency: 5ms }";

    [Fact]
    public void An_archive_on_a_volume_leaves_the_disk_of_the_host_to_the_validator()
    {
        double Commits(params string[] changes) => Given.Ceiling(Read(changes), Resources.DiskBandwidth).Tps;

        Assert.InRange(Commits(SlowVolume) / Commits(), 1.8, 2.3);
        Assert.Equal(Commits("deployment.containers[1].follow=none"), Commits(SlowVolume), tolerance: 1);
    }

    [Fact]
    public void A_slow_volume_makes_its_archive_lag_at_its_ceiling_and_commits_go_on()
    {
        ExperimentDefinition experiment = Read(SlowVolume);
        Ceiling ceiling = Given.Ceiling(experiment, Resources.StreamDisk);

        (RunResult below, RunResult above) = (Given.Run(experiment, 0.7 * ceiling.Tps), Given.Run(experiment, 1.3 * ceiling.Tps));

        Assert.Equal((Archive, false), (ceiling.Where, ceiling.BoundsCommits));
        Assert.InRange(LagMs(below), 0, 400);
        Assert.InRange(LagMs(above), 800, double.MaxValue);
        Assert.Equal(("disk", Archive), (above.Bottleneck.Resource, above.Bottleneck.Where));
        Assert.InRange(above.Throughput.CommittedTps / above.Throughput.OfferedTps, 0.99, 1.01);

        static double LagMs(RunResult result) => result.Nodes.Single(n => n.Container == Archive).LagMs.Max!.Value;
    }

    [Fact]
    public void A_validator_on_a_volume_commits_what_the_ceiling_of_that_volume_says()
    {
        ExperimentDefinition experiment = Read("deployment.containers[0].volume={ bandwidth: 5MB/s, syncLatency: 100us }");
        Ceiling ceiling = Given.Ceiling(experiment, Resources.DiskBandwidth);

        RunResult overloaded = Given.Run(experiment, 1.3 * ceiling.Tps);

        Assert.InRange(overloaded.Throughput.CommittedTps / ceiling.Tps, 0.88, 1.08);
        Assert.Equal(("validator-container-1", "validator-container-1"), (ceiling.Where, overloaded.Bottleneck.Where));
        ExperimentDefinition faster = Relaxation.Of(experiment, Resources.DiskBandwidth, 2);
        Assert.InRange(Given.Ceiling(faster, Resources.DiskBandwidth).Tps / ceiling.Tps, 1.9, 2.1);
    }

    [Fact]
    public void A_stalled_volume_does_not_hold_up_the_log_and_its_writes_are_counted()
    {
        RunResult stalled = Given.Run(Read(SlowVolume, "faults=[{ at: 1s, stall: slim-1, for: 1h }]"), 1_000);
        RunResult sound = Given.Run(Read(SlowVolume), 1_000);

        Assert.InRange(stalled.Finality.P99!.Value, 0, 1.1 * sound.Finality.P99!.Value);
        Assert.InRange(sound.Storage.WrittenBytesPerSecond - stalled.Storage.WrittenBytesPerSecond, 1.8e6, 2.4e6);
    }

    [Fact]
    public void A_volume_fills_alone()
    {
        ExperimentDefinition experiment = Read("deployment.containers[1].volume={ size: 230MB }", "deployment.hosts[0].disk={ size: 50GB }",
            "workload.transactionSize=50KB");

        RunResult result = Given.Run(experiment, 1_000);

        Assert.Equal(Archive, Assert.Single(result.FullDisks).Owner);
        Assert.Contains("`volume.size`", result.Warnings.Single(w => w.Code == "disk.full").Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_horizon_counts_an_archive_on_its_volume_and_not_on_the_disk_of_the_host()
    {
        ExperimentDefinition experiment = Read("deployment.containers[1].volume={ size: 20GB }", "deployment.hosts[0].disk.size=10GB");

        HorizonVerdict verdict = Horizon.Judge(experiment, Given.Run(experiment, 1_000), Duration.FromSeconds(86_400));

        Assert.Equal(0, verdict.Disks.Single(disk => disk.Owner == "host a").ArchiveBytes);
        HorizonEnd end = Assert.Single(verdict.Ends);
        Assert.Equal($"the disk of {Archive} is full", end.Cause);
        Assert.InRange(end.Seconds, 9_000, 10_500);
    }

    [Fact]
    public void A_live_run_says_that_it_does_not_honour_a_volume() =>
        Assert.Contains(IgnoredSettings.OfLiveRun(Read(SlowVolume)), w => w.Text.Contains("containers[].volume", StringComparison.Ordinal));

    private static ExperimentDefinition Read(params string[] changes)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Shared, "shared.yaml", changes);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading.Experiment;
    }
}
