using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Tests;

/// <summary>A state store grows with its container, and its model says what a state costs that has outgrown it.</summary>
public sealed class StoreScaleTests
{
    [Theory]
    [InlineData("cores: 2, memory: 4GB", "seed=1", 1)]
    [InlineData("cores: 8, memory: 4GB", "seed=1", 4)]
    [InlineData("cores: 8, memory: 600MB", "seed=1", 2)]
    [InlineData("cores: 64, memory: 64GB", "seed=1", 16)]
    [InlineData("cores: 2, memory: 4GB", "storage.mergeThreads=6", 6)]
    [InlineData("cores: 8, memory: 4GB", "storage.engine=leveldb", 1)]
    public void The_threads_that_merge_follow_cores_and_memory(string container, string setting, int threads) =>
        Assert.Equal(threads, Model(container, setting).MergeThreads);

    [Fact]
    public void A_lookup_reads_little_while_all_files_stay_open_and_much_once_they_do_not()
    {
        StoreModel open = Model("cores: 2, memory: 8GB", "workload.records.existing=100M");
        StoreModel closed = Model("cores: 2, memory: 1GB", "workload.records={existing: 1K, added: 4000M}");

        Assert.Equal(0, open.ClosedShare);
        Assert.InRange(open.DiskBytesReadPerTransaction, 4_000, 13_000);
        Assert.InRange(closed.ClosedShare, 0.7, 0.8);
        Assert.InRange(closed.DiskBytesReadPerTransaction, 250_000, 350_000);
    }

    [Fact]
    public void Changes_of_records_that_fit_into_the_cache_read_nothing() =>
        Assert.InRange(Model("cores: 2, memory: 4GB", "workload.records.existing=50K").DiskReadsPerTransaction, 0, 0.001);

    [Fact]
    public void Records_have_their_own_cost_of_merging_which_follows_their_size_and_the_speed_of_the_cores()
    {
        CostTable costs = Read("cores: 2, memory: 4GB", "costs.storeMergePerRecordByte=2ns").Costs;

        Assert.Equal(2, costs.MergePerRecordByteNs(1_000)!.Value, 9);
        Assert.Equal(4, costs.MergePerRecordByteNs(250)!.Value, 9);
        Assert.Equal(1, costs.OnCoresOfSpeed(2, 1).MergePerRecordByteNs(1_000)!.Value, 9);
        Assert.Null(Read("cores: 2, memory: 4GB", "costs=skylake-2ghz-0.5.0").Costs.MergePerRecordByteNs(1_000));
    }

    private static StoreModel Model(string container, string setting)
    {
        ExperimentDefinition experiment = Read(container, setting);
        return StoreModel.Of(experiment, experiment.Deployment.Containers[0]);
    }

    private static ExperimentDefinition Read(string container, string setting) => ScenarioReader.ReadText($$"""
        schema: aurigraph.sim/1
        name: scale
        duration: 1s
        deployment: { containers: [ { role: validator, {{container}} } ] }
        storage: { state: memory }
        workload:
          submitTo: validator
          accounts: { count: 1K }
          mix: [ { name: update, share: 100%, writes: 0, records: { changes: 1, size: 1KB } } ]
          stages: [ { rate: 100/s, for: rest } ]
        """, "scale.yaml", [setting]).Experiment!;
}
