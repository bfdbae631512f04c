using Aurigraph.Reports.Charts;

namespace Aurigraph.Reports.Tests.Charts;

public sealed class TickLabelTests
{
    [Fact]
    public void Close_ticks_have_different_labels() =>
        Assert.Equal(["997.5", "11.5K", "12K", "1.0025M"], ((double[])[997.5, 11_500, 12_000, 1_002_500]).Select(Scale.Label));
}
