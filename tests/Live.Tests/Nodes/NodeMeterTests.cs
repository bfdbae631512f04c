using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Nodes;

public sealed class NodeMeterTests
{
    [Theory]
    [InlineData(6, 10)]
    [InlineData(34, 60)]
    [InlineData(400, 600)]
    public void A_finality_of_minutes_has_a_finite_bucket(int seconds, double bound)
    {
        var meter = new NodeMeter();
        var node = NodeId.Business(1);
        VirtualTime now = MonotonicClock.Instance.Now;
        var batch = new OriginBatch([new TransactionGroup([now.Nanoseconds - (seconds * 1_000_000_000L)])], 1, 100);

        meter.On(new BatchFinal(node, batch, new FinalityStamp(now, now)));

        Assert.Equal(bound, meter.Read(node).FinalityBuckets.First(b => b.Count > 0).UpperBound);
    }

    [Fact]
    public void The_hash_of_balances_is_shown_only_with_the_index_that_it_belongs_to()
    {
        var meter = new NodeMeter();
        var node = NodeId.Business(1);

        meter.On(new BalancesChanged(node, new LogIndex(1), 0xAB));
        Assert.Null(meter.Read(node).BalancesHash);
        meter.On(new Applied(node, new LogIndex(1), null, IsSkipped: false, 1));
        Assert.Equal("00000000000000ab", meter.Read(node).BalancesHash);

        meter.On(new SnapshotRestored(node, new LedgerState(new LogIndex(9), 2, [])));
        meter.On(new Applied(node, new LogIndex(10), null, IsSkipped: true, 2));
        Assert.Null(meter.Read(node).BalancesHash);
    }
}
