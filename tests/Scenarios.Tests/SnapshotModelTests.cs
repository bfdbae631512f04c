using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Tests;

/// <summary>A ledger with a terabyte of records, whose nodes are 160 ms apart.</summary>
public sealed class SnapshotModelTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: far
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 2GB }
            - { role: slim, cores: 2, memory: 2GB }
        network: { default: { latency: 80ms }, window: 16MB }
        workload:
          submitTo: validator
          accounts: { count: 1K }
          records: { existing: 1000M }
          mix: [ { name: read, share: 100%, writes: 0, records: { reads: 1, size: 984B } } ]
          stages: [ { rate: 100/s, for: rest } ]
        """;

    [Theory]
    [InlineData(SnapshotLimit.Rate, 50e6, "seed=1")]
    [InlineData(SnapshotLimit.Window, 100e6, "consensus.snapshotRate=1GB")]
    [InlineData(SnapshotLimit.Link, 12.5e6, "network.nic=100Mbps")]
    [InlineData(SnapshotLimit.Link, 25e6, "network.default.bandwidth=200Mbps")]
    [InlineData(SnapshotLimit.Disk, 20e6, "deployment.containers[0].volume.bandwidth=20MB/s")]
    public void The_tightest_limit_sets_the_pace(SnapshotLimit limit, double bytesPerSecond, string setting)
    {
        SnapshotModel snapshot = SnapshotModel.Slowest(Read(setting), entriesPerSecond: 0)!;

        Assert.Equal(limit, snapshot.Limit);
        Assert.Equal(1e12 / bytesPerSecond, snapshot.Seconds, tolerance: 1);
    }

    [Theory]
    [InlineData(10, true)]
    [InlineData(100, false)]
    public void A_node_catches_up_if_the_sender_can_keep_the_entries_that_arrive_meanwhile(double entriesPerSecond, bool catchesUp) =>
        Assert.Equal(catchesUp, SnapshotModel.Slowest(Read(), entriesPerSecond)!.CatchesUp);

    [Fact]
    public void Only_a_node_that_has_a_state_and_a_sender_needs_room()
    {
        (ExperimentDefinition network, ExperimentDefinition alone) = (Read(), Read("deployment.containers[0].count=1"));

        Assert.Equal(1e12, SnapshotModel.RoomOf(network, network.Deployment.Containers[0]), tolerance: 1e6);
        Assert.Equal(0, SnapshotModel.RoomOf(network, network.Deployment.Containers[^1]));
        Assert.Equal(0, SnapshotModel.RoomOf(alone, alone.Deployment.Containers[0]));
        Assert.Null(SnapshotModel.Slowest(alone, entriesPerSecond: 10));
    }

    private static ExperimentDefinition Read(params string[] settings)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "far.yaml", settings);
        Assert.Empty(reading.Errors);
        return reading.Experiment!;
    }
}
