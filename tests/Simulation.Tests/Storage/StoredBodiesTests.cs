using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Storage;

public sealed class StoredBodiesTests
{
    private static readonly BatchReference Batch = new(new BatchId(NodeId.Business(1), 1, 1), digest: 7, count: 1, bytes: 100);

    private readonly StoredBodies _bodies = new();
    private readonly int _one;
    private readonly int _other;

    public StoredBodiesTests()
    {
        _one = _bodies.AddDisk();
        _bodies.TryAdd(_one, Batch);
        _other = _bodies.AddDisk();
    }

    [Fact]
    public void A_disk_does_not_see_the_body_on_another()
    {
        Assert.Null(_bodies.Read(_other, Batch));
        Assert.Empty(_bodies.Unnamed(_other));
        _bodies.Clear(_other);
        Assert.Same(Batch, _bodies.Read(_one, Batch)?.Reference);
    }

    [Fact]
    public void Entries_are_counted_per_disk()
    {
        _bodies.TryAdd(_other, Batch);
        _bodies.CountEntries(_one, Batch.Id, 2);

        Assert.Equal([Batch], _bodies.Unnamed(_other));
        Assert.False(_bodies.CountEntries(_one, Batch.Id, -1));
        Assert.True(_bodies.CountEntries(_one, Batch.Id, -1));
    }

    [Fact]
    public void A_body_is_forgotten_when_it_leaves_the_last_disk()
    {
        _bodies.TryAdd(_other, Batch);
        _bodies.Remove(_one, Batch.Id);
        _bodies.Remove(_one, Batch.Id);
        Assert.Equal(1, _bodies.Count);
        _bodies.Clear(_other);
        Assert.Equal(0, _bodies.Count);
    }
}
