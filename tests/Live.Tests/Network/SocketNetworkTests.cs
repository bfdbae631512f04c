using System.Net;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

[Collection(SerialCollection.Name)]
public sealed class SocketNetworkTests
{
    [Fact]
    public async Task Two_nodes_exchange_messages_on_both_lanes()
    {
        await using var pair = new Pair();
        pair.Send(1);
        pair.Send(2, TrafficClass.Bulk, 1_000_000);
        pair.NetworkB.Send(Pair.A, Inbox.Message(3), TrafficClass.Control);
        await Wait.UntilAsync(() => pair.InboxB.Count == 2 && pair.InboxA.Count == 1, "all arrived");
        Assert.Equal([2L], pair.InboxB.Numbers(TrafficClass.Bulk));
        var push = (BodyPush)pair.InboxB.Arrivals.Single(a => a.Class == TrafficClass.Bulk).Message;
        Assert.Equal(1_000_000, push.Body.Payload.Content.Length);
        Assert.True(push.Body.Payload.Content.Span.IndexOfAnyExcept((byte)2) < 0);
    }

    [Theory]
    [InlineData(1, 40)]
    [InlineData(7, 100)]
    [InlineData(300, 300)]
    [InlineData(64_000, 4_000_000)]
    public async Task Frames_arrive_whole_and_in_order_however_they_are_split(int chunk, int window)
    {
        await using var pair = new Pair(o => o with { Chunk = new ByteCount(chunk), Window = new ByteCount(window) });
        int[] sizes = [0, 1, 5, 300, 17_000, 0, 70_000, 2, 0, 0];
        for (int i = 0; i < sizes.Length; i++)
            pair.Send(i + 1, TrafficClass.Bulk, chunk < 100 ? sizes[i] / 50 : sizes[i]);
        await Wait.UntilAsync(() => pair.InboxB.Count == sizes.Length, "all arrived");
        Assert.Equal(Enumerable.Range(1, sizes.Length).Select(n => (long)n), pair.InboxB.Numbers(TrafficClass.Bulk));
        foreach (BodyPush push in pair.InboxB.Arrivals.Select(a => a.Message).OfType<BodyPush>())
            Assert.True(push.Body.Payload.Content.Span.IndexOfAnyExcept((byte)push.Body.Reference.Id.Sequence) < 0);
    }

    [Fact]
    public async Task A_restarted_peer_is_reconnected()
    {
        var address = new IPEndPoint(IPAddress.Loopback, FreePorts.Find(1)!.Value);
        await using var pair = new Pair(null, o => o with { Listen = address });
        pair.Send(1);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "the first message arrived");
        await pair.RestartBAsync();
        long number = 1;
        await Wait.UntilAsync(() => pair.Send(++number) == SendResult.Accepted && pair.InboxB.Count > 1, "another message arrived");
        long[] numbers = pair.InboxB.Numbers(TrafficClass.Control);
        Assert.Equal(numbers.Distinct().Order(), numbers);
        Assert.Equal(2, pair.NetworkA.Counts.Lanes.Sum(l => l.Connections));
        Assert.Contains(pair.Events, e => e is PeerLost { Peer: var peer } && peer == Pair.B);
    }

    [Fact]
    public async Task The_buffer_of_an_absent_peer_stays_bounded_and_drops_old_messages()
    {
        await using var pair = new Pair(o => o with { PeerBuffer = new ByteCount(10_000) });
        using var absent = new ClosedPort();
        pair.NetworkA.SetAddress(Pair.B, absent.Address);
        // Each failed attempt empties the buffer, so no number of messages is sure to fill it.
        for (int sent = 0, refused = 0; refused < 1_000; sent++)
        {
            refused += pair.Send(sent) == SendResult.Full ? 1 : 0;
            Assert.InRange(pair.NetworkA.Counts.Lanes.Sum(l => l.QueuedBytes), 0, 10_000);
            Assert.True(sent < 1_000_000, "The sender is never refused.");
        }
        await Wait.UntilAsync(() => pair.NetworkA.Counts.Lanes is var lanes && lanes.Sum(l => l.QueuedBytes) == 0 &&
            lanes.Sum(l => l.LostBytes) > 0, "a failed attempt drops waiting messages");
        Assert.Empty(pair.InboxA.Drains);
        pair.NetworkA.SetAddress(Pair.B, pair.NetworkB.EndPoint);
        await Wait.UntilAsync(() => pair.InboxA.Drains.Length == 1, "the rejected sender is notified when the peer is back");
        Assert.Equal((Pair.B, TrafficClass.Control), pair.InboxA.Drains[0]);
    }

    [Fact]
    public async Task A_message_that_cannot_be_sent_is_rejected_by_the_send_call()
    {
        await using var pair = new Pair(o => o with { MaxFrame = new ByteCount(1_000) });
        Assert.Contains("more than the largest frame",
            Assert.Throws<ArgumentException>(() => pair.Send(1, TrafficClass.Bulk, 1_000)).Message, StringComparison.Ordinal);
        Assert.Contains("does not know where validator-9 listens",
            Assert.Throws<ArgumentException>(() => pair.NetworkA.Send(NodeId.Validator(9), Inbox.Message(1), TrafficClass.Control)).Message,
            StringComparison.Ordinal);
        var described = new BodyPush(new BatchBody(new BatchReference(default, 1UL, 1, 10), Payload.Described(10)), pulled: false);
        Assert.Contains("Only materialised bodies can be sent",
            Assert.Throws<ArgumentException>(() => pair.NetworkA.Send(Pair.B, described, TrafficClass.Bulk)).Message,
            StringComparison.Ordinal);
        pair.Send(2);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "later messages arrive");
    }

    [Fact]
    public async Task A_failure_to_handle_a_message_is_reported_and_closes_the_connection()
    {
        List<NetworkEvent> events = [];
        await using var receiver = new SocketNetwork(Pair.Options(Pair.B), new Failing(), null, e => { lock (events) events.Add(e); });
        receiver.Start();
        await using var sender = new SocketNetwork(Pair.Options(Pair.A), new Inbox());
        sender.Start();
        sender.SetAddress(Pair.B, receiver.EndPoint);
        receiver.SetAddress(Pair.A, sender.EndPoint);
        sender.Send(Pair.B, Inbox.Message(1), TrafficClass.Control);
        await Wait.UntilAsync(() => { lock (events) return events.OfType<NetworkFailed>().Any(e => e.Failure is InvalidOperationException); },
            "the failure is logged");
    }

    private sealed class Failing : IArrivals
    {
        public void Arrived(in Arrival arrival) => throw new InvalidOperationException("full");

        public void Drained(NodeId peer, TrafficClass trafficClass)
        {
        }
    }
}
