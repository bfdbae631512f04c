using Aurigraph.Calibration.Probes;

namespace Aurigraph.Calibration.Tests.Probes;

[Trait("Category", "slow")]
public sealed class StoreReadsTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("aurigraph-calibration-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_cache_miss_costs_more_than_a_hit_and_the_stores_are_deleted()
    {
        using (StoreReads reads = new(_folder))
            Assert.InRange(reads.SampleHit(), 1, reads.SampleMiss());
        Assert.Empty(Directory.EnumerateFileSystemEntries(_folder));
    }
}
