using Aurigraph.Units;

namespace Aurigraph.NetworkModels.Tests;

public sealed class LeakyBucketTests
{
    /// <summary>A burst takes a second at this rate.</summary>
    private static readonly Bandwidth Slow = new(LeakyBucket.BurstBytes);

    [Theory]
    [InlineData(0.1, 0.1)]
    [InlineData(2, 2)]
    [InlineData(10, 3)]
    public void What_exceeds_the_burst_waits_for_the_rate_or_for_the_end_of_the_limit(double limitEnds, double expected)
    {
        LeakyBucket bucket = default;
        Assert.Equal(At(expected), bucket.LastByteAt(At(0), 4 * LeakyBucket.BurstBytes, Slow, At(limitEnds)));
    }

    [Fact]
    public void Small_pieces_use_up_the_burst_of_a_short_limit()
    {
        LeakyBucket bucket = default;
        VirtualTime[] ends = [.. Enumerable.Range(0, 3).Select(_ => bucket.LastByteAt(At(0), LeakyBucket.BurstBytes / 2, Slow, At(0.1)))];
        Assert.Equal([At(0), At(0), At(0.1)], ends);
    }

    [Fact]
    public void A_limit_that_has_ended_does_not_slow_the_next_one()
    {
        LeakyBucket bucket = default;
        bucket.LastByteAt(At(0), 100 * LeakyBucket.BurstBytes, Slow, At(1));
        Assert.Equal(At(2), bucket.LastByteAt(At(1), 2 * LeakyBucket.BurstBytes, Slow, VirtualTime.Never));
    }

    private static VirtualTime At(double seconds) => VirtualTime.Zero + Duration.FromSeconds(seconds);
}
