using Aurigraph.Fuzzing.Drawing;

namespace Aurigraph.Fuzzing.Tests;

public sealed class FeatureSpaceTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2_600_052)]
    public void As_many_consecutive_seeds_as_there_are_pairs_have_every_pair(int first) =>
        Assert.All([FeatureSpace.Simulated, FeatureSpace.OfApplications],
            space => Assert.Empty(space.NeverMetIn(Seeds(first, space.Pairs))));

    [Fact]
    public void A_short_campaign_names_the_pairs_that_it_has_left_out()
    {
        IReadOnlyList<string> none = FeatureSpace.Simulated.NeverMetIn([]), few = FeatureSpace.Simulated.NeverMetIn(Seeds(1, 5));

        Assert.Contains("relays + repairs", none);
        Assert.DoesNotContain("full-size + full-detail", none);
        Assert.InRange(few.Count, 1, none.Count - 5);
    }

    private static IEnumerable<ulong> Seeds(int first, int count) => Enumerable.Range(first, count).Select(seed => (ulong)seed);
}
