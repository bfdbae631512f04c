using Aurigraph.Storage.Logs;
using CsCheck;

namespace Aurigraph.Storage.Tests.Logs;

public sealed class SegmentUsesTests
{
    [Fact]
    [Trait("Category", "property")]
    public void The_first_segment_is_the_oldest_in_use() => Gen.Select(Gen.Bool, Gen.Long[1, 6]).Array[0, 60].Sample(steps =>
    {
        var uses = new SegmentUses();
        List<long> model = [long.MaxValue];
        foreach ((bool ends, long segment) in steps)
        {
            if (ends && model.Remove(segment))
            {
                uses.Remove(segment);
            }
            else if (!ends)
            {
                uses.Add(segment);
                model.Add(segment);
            }
            Assert.Equal(model.Min(), uses.First);
        }
    });
}
