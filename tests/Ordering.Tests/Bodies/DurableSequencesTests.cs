using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Ordering.Tests.Harness;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Ordering.Tests.Bodies;

public sealed class DurableSequencesTests
{
    [Fact]
    public void Nothing_is_durable_at_first() => Assert.False(new DurableSequences().Contains(Id(1)));

    [Fact]
    public void Incarnations_are_tracked_separately()
    {
        var durable = new DurableSequences();
        durable.Add(Id(1, incarnation: 1));
        Assert.False(durable.Contains(Id(1, incarnation: 2)));
    }

    [Fact]
    public void Origins_are_tracked_separately()
    {
        var durable = new DurableSequences();
        durable.Add(Id(1));
        Assert.False(durable.Contains(new BatchId(Given.B2, 1, 1)));
    }

    [Fact]
    public void It_does_not_grow_on_a_node_that_has_missed_the_first_bodies()
    {
        var durable = new DurableSequences();
        for (long sequence = 500; sequence < 10_000; sequence++)
            durable.Add(Id(sequence));
        Assert.Equal(1, durable.RunCount);
        Assert.False(durable.Contains(Id(499)));
    }

    [Fact]
    [Trait("Category", "property")]
    public void It_behaves_like_a_set_under_arbitrary_use() =>
        Gen.Select(Gen.Bool, Gen.Select(Gen.Long[1, 6], Gen.Long[1, 3], Id)).Array[0, 60].Sample(steps =>
        {
            var durable = new DurableSequences();
            var model = new HashSet<BatchId>();
            foreach ((bool adds, BatchId id) in steps)
            {
                if (adds)
                {
                    durable.Add(id);
                    model.Add(id);
                }
                else
                {
                    durable.Remove(id);
                    model.Remove(id);
                }
            }
            foreach (BatchId id in Enumerable.Range(0, 28).Select(i => Id((i / 4) + 1, (i % 4) + 1)))
                Assert.Equal(model.Contains(id), durable.Contains(id));
        });

    private static BatchId Id(long sequence, long incarnation = 1) => new(Given.B1, incarnation, sequence);
}
