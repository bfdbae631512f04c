using Aurigraph.Live.Nodes;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Nodes;

public sealed class NodeMeterTests
{
    [Fact]
    public void A_slim_node_that_starts_after_the_election_is_ready_when_it_receives_the_stream()
    {
        var meter = new NodeMeter();
        Assert.Equal("no leader is known", meter.Read(NodeId.Business(1)).NotReady);

        meter.OnStreamReceived(LogIndex.Zero);

        Assert.Null(meter.Read(NodeId.Business(1)).NotReady);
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
