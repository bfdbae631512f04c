using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Network;
using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Tests.Nodes;

public sealed class DeferredNetworkTests
{
    [Fact]
    public async Task A_node_that_has_failed_sends_nothing_more_not_even_heartbeats()
    {
        await using var pair = new Pair();
        var port = new DeferredNetwork();
        port.Bind(pair.NetworkA, pair.NetworkA);
        port.Send(Pair.B, Inbox.Message(1), TrafficClass.Control);
        port.Close();
        port.Send(Pair.B, Inbox.Message(2), TrafficClass.Control);
        pair.Send(3);
        await Wait.UntilAsync(() => pair.InboxB.Count == 2, "the other messages arrive");
        Assert.Equal([1L, 3L], pair.InboxB.Numbers(TrafficClass.Control));
    }
}
