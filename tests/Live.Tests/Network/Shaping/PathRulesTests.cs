using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Time;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network.Shaping;

public sealed class PathRulesTests
{
    private static readonly PathRule Normal = new(Pair.B, false, false, null, null, null, Bandwidth.Unlimited, Duration.FromSeconds(3_600));

    [Fact]
    public async Task Messages_sent_during_a_cut_are_lost_and_later_ones_arrive()
    {
        var rules = new PathRules();
        await using var pair = new Pair();
        var port = new CutPort(pair.NetworkA, rules);
        rules.Set([Normal with { IsCutTo = true }]);
        Assert.Equal(SendResult.Accepted, port.Send(Pair.B, Inbox.Message(1), TrafficClass.Control));
        rules.Set([]);
        port.Send(Pair.B, Inbox.Message(2), TrafficClass.Control);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "the message after the cut arrives");
        Assert.Equal([2L], pair.InboxB.Numbers(TrafficClass.Control));
    }

    [Fact]
    public async Task Messages_that_arrive_during_a_cut_are_lost_and_return_their_credits()
    {
        var rules = new PathRules();
        var inbox = new Inbox();
        await using var pair = new Pair(o => o with { Window = new ByteCount(1_000) });
        await using var receiver = new SocketNetwork(Pair.Options(NodeId.Validator(3)), new CutArrivals(inbox, rules));
        receiver.SetAddress(Pair.A, pair.NetworkA.EndPoint);
        receiver.Start();
        pair.NetworkA.SetAddress(NodeId.Validator(3), receiver.EndPoint);
        rules.Set([Normal with { Peer = Pair.A, IsCutFrom = true }]);
        for (int i = 1; i <= 10; i++)
            pair.NetworkA.Send(NodeId.Validator(3), Inbox.Message(i, 900), TrafficClass.Bulk);
        await Wait.UntilAsync(() => receiver.Counts.Lanes.Sum(l => l.ReceivedMessages) == 10, "all arrive, more than the window");
        Assert.Equal(0, inbox.Count);
    }

    [Fact]
    public async Task Latency_delays_each_message_once_and_keeps_the_order()
    {
        var rules = new PathRules();
        rules.Set([Normal with { Latency = Duration.FromMilliseconds(100) }]);
        await using var pair = new Pair(o => o with { Rules = rules });
        await pair.ConnectedAsync();
        VirtualTime start = MonotonicClock.Instance.Now;
        // So many latencies in a row would outlast the wait.
        for (int i = 1; i <= 5_000; i++)
            pair.Send(i);
        await Wait.UntilAsync(() => pair.InboxB.Count == 5_000, "all arrived");
        Assert.True(MonotonicClock.Instance.Now >= start + Duration.FromMilliseconds(100), "The messages came early.");
        Assert.Equal(Enumerable.Range(1, 5_000).Select(n => (long)n), pair.InboxB.Numbers(TrafficClass.Control));
    }

    [Fact]
    public async Task A_bandwidth_limit_slows_a_connection_down_until_it_ends()
    {
        var rules = new PathRules();
        await using var pair = new Pair(o => o with { Rules = rules });
        await pair.ConnectedAsync();
        VirtualTime start = MonotonicClock.Instance.Now;
        rules.Set([Normal with { Bandwidth = new Bandwidth(40_000), Rest = Duration.FromSeconds(1) }]);
        pair.Send(1, TrafficClass.Bulk, 9_000_000); // At that bandwidth, this would outlast the wait.
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "the message arrives when the limit has ended");
        // A connection may be ahead of its limit by one burst, which is 365 ms here.
        Assert.True(MonotonicClock.Instance.Now >= start + Duration.FromMilliseconds(600), "The message came early.");
    }

    [Fact]
    public void Rules_read_back_as_written()
    {
        var rule = new PathRule(Pair.B, true, false, new Duration(5), new Duration(7), 0.25, Bandwidth.Unlimited, new Duration(9));
        Assert.True(PathRule.TryParse(rule.ToString(), out PathRule? read));
        Assert.Equal(rule, read);
        Assert.True(PathRule.TryParse(Normal.ToString(), out read));
        Assert.Equal(Normal, read);
    }
}
