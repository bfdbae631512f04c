using Aurigraph.History.Regression;

namespace Aurigraph.History.Tests.Regression;

public class DivergenceTests
{
    [Fact]
    public void The_first_different_delivery_is_reported_with_the_last_common_one() =>
        Assert.Equal(
            ["first differing delivery: 2 of the block", "  both:   b", "  stored: c", "  now:    d"],
            Divergence.FirstDelivery(["a", "b", "c", "x"], ["a", "b", "d", "x"]));

    [Fact]
    public void Without_a_common_delivery_only_the_difference_is_reported() =>
        Assert.Equal(["first differing delivery: 0 of the block", "  stored: a", "  now:    b"], Divergence.FirstDelivery(["a"], ["b"]));

    [Fact]
    public void A_block_that_ends_early_is_reported_as_an_end()
    {
        Assert.Equal("  stored: the trace ends here", Divergence.FirstDelivery(["a"], ["a", "b"])[2]);
        Assert.Equal("  now:    the trace ends here", Divergence.FirstDelivery(["a", "b"], ["a"])[3]);
    }

    [Fact]
    public void Equal_blocks_have_no_divergence() => Assert.Empty(Divergence.FirstDelivery(["a", "b"], ["a", "b"]));

    [Fact]
    public void The_end_of_a_block_is_its_last_five_deliveries()
    {
        IReadOnlyList<string> lines = Divergence.EndOfBlock(["a", "b", "c", "d", "e", "f"]);

        Assert.Equal(["  b", "  c", "  d", "  e", "  f"], lines.Skip(1));
        Assert.Empty(Divergence.EndOfBlock([]));
    }
}
