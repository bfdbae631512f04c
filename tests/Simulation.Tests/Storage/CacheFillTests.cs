using Aurigraph.Simulation.Storage;

namespace Aurigraph.Simulation.Tests.Storage;

public sealed class CacheFillTests
{
    [Theory]
    [InlineData(5_000, 1_000)]
    [InlineData(300, 300)]
    public void A_cold_cache_reads_each_block_once_until_it_is_full(double cacheBlocks, double expected)
    {
        var cache = new CacheFill(stateBlocks: 1_000, cacheBlocks);

        double[] added = [.. Enumerable.Range(0, 2_000).Select(_ => cache.Add(lookups: 10))];

        Assert.Equal(10, added[0], tolerance: 0.1);
        Assert.Equal(expected, added.Sum(), tolerance: 0.1);
    }
}
