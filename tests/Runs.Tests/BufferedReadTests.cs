using Aurigraph.Experiment;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

public sealed class BufferedReadTests
{
    [Theory]
    [InlineData("rocksdb", "1M", 1.5, 2.2)]
    [InlineData("leveldb", "1M", 0, 0)]
    [InlineData("leveldb", "30M", 1.3, 1.7)]
    public void Only_LevelDB_reads_from_the_free_memory(string engine, string accounts, double least, double most) => Assert.InRange(
        Run(Store(engine, accounts)).Storage.ReadsPerTransaction!.Value, least, most);

    [Fact]
    public void A_miss_of_LevelDB_reads_the_whole_read_ahead()
    {
        static double Bytes(params string[] changes)
        {
            ExperimentDefinition experiment = Read([.. Store("leveldb", "30M"), .. changes]).Experiment;
            var store = StoreModel.Of(experiment, experiment.Deployment.Containers[0]);
            return store.DiskBytesReadPerTransaction / store.DiskReadsPerTransaction;
        }

        Assert.Equal(131_072, Bytes(), 1.0);
        Assert.Equal(16_384, Bytes("storage.readAhead=16KiB"), 1.0);
        Assert.Equal(4_096, Bytes("storage.readAhead=0B"), 1.0);
    }

    private static string[] Store(string engine, string accounts) =>
        [$"storage={{ engine: {engine}, cache: 8MB, writeBuffer: 8MB }}", $"workload.accounts.count={accounts}", "duration=500ms"];
}
