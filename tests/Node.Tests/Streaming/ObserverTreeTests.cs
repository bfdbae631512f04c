using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Streaming;

/// <summary>slim-2 takes the stream from slim-1 and relays it to slim-3. Without its parent it asks validator-2.</summary>
public sealed class ObserverTreeTests : IDisposable
{
    private static readonly NodeId Parent = NodeId.Slim(1);
    private static readonly NodeId Self = NodeId.Slim(2);
    private static readonly NodeId Child = NodeId.Slim(3);

    private readonly NodeBench _node = new(Given.Node(Self) with
    {
        Subscribers = [Parent, Self, Child],
        Parent = Parent,
        Children = [Child],
        StreamWindow = new ByteCount(10_000),
    });

    private IEnumerable<long> Relayed => _node.Sent<StreamBatch>(Child).SelectMany(b => b.Entries).Select(e => e.Index.Value);

    private IEnumerable<NodeId> Publishers =>
        _node.Network.Sent.Where(s => s.Message is StreamSubscribe { Content: StreamContent.Full }).Select(s => s.To);

    public void Dispose() => _node.Dispose();

    [Fact]
    public void Bodies_are_relayed_only_after_their_check()
    {
        Subscribe(after: 0);
        _node.Compute.Holding.Add(ComputeKind.CheckDigest);
        Feed(Parent, 1);
        Assert.Empty(Relayed);
        _node.Compute.Complete(ComputeKind.CheckDigest);
        _node.Settle();
        Assert.Equal([1], Relayed);
    }

    [Fact]
    public void A_child_gets_no_more_than_its_credit_and_does_not_delay_its_parent()
    {
        Subscribe(after: 0, window: 2_500);
        Feed(Parent, 1, 2, 3, 4);
        Assert.Equal([1, 2], Relayed);
        Assert.Equal(4, _node.Probe.AppliedEntries.Count);
        _node.Receive(Child, new StreamCredit(new LogIndex(1)));
        Assert.Equal([1, 2, 3], Relayed);
    }

    [Fact]
    public void A_relay_keeps_half_a_window_and_refuses_a_child_that_needs_more()
    {
        Feed(Parent, 1, 2, 3, 4, 5, 6, 7, 8);
        Assert.InRange(_node.Memory.Held(MemoryAccount.Bodies), 4_000, 5_000);
        Subscribe(after: 3);
        Assert.Single(_node.Sent<StreamRefused>(Child));
        Subscribe(after: 4);
        Assert.Equal([5, 6, 7, 8], Relayed);
    }

    [Fact]
    public void An_observer_whose_parent_is_silent_asks_a_validator_and_keeps_its_children()
    {
        Subscribe(after: 0);
        Feed(Parent, 1);
        _node.Run(1_600);
        Feed(Given.V2, 2);
        Assert.Equal([Parent, Given.V2], Publishers);
        Assert.Equal([1, 2], Relayed);
    }

    [Fact]
    public void An_observer_leaves_a_parent_that_is_alive_but_stuck()
    {
        KeepAlive(Parent, index: 9, times: 13);
        Assert.Equal([Parent, Given.V2], Publishers);
    }

    [Fact]
    public void An_observer_returns_only_to_a_parent_that_has_caught_up()
    {
        _node.Receive(Parent, new StreamRefused(Term.Zero, NodeId.None));
        Feed(Given.V2, 1, 2);
        KeepAlive(Given.V2, index: 2, times: 2);
        KeepAlive(Parent, index: 1, times: 1);
        Assert.Equal([Parent, Given.V2], Publishers);
        KeepAlive(Parent, index: 2, times: 1);
        Assert.Equal([Parent, Given.V2, Parent], Publishers);
        Assert.Equal(StreamContent.None, _node.Sent<StreamSubscribe>(Given.V2)[^1].Content);
    }

    [Fact]
    public void An_observer_that_its_parent_answers_and_refuses_at_one_instant_does_not_stay_with_a_dead_validator()
    {
        _node.ReceiveTogether(Parent,
            new StreamBatch([], new LogIndex(9), StreamContent.None, default), new StreamRefused(Term.Zero, NodeId.None));
        KeepAlive(Parent, index: 9, times: 4);
        Assert.Equal([Parent, Given.V2, Given.V3], Publishers);
    }

    [Fact]
    public void A_node_waits_longer_for_its_next_publisher_if_the_last_one_was_only_slow()
    {
        _node.Run(1_600);
        Feed(Parent, 1);
        _node.Run(2_500);
        Assert.Equal([Parent, Given.V2], Publishers);
        _node.Run(500);
        Assert.Equal([Parent, Given.V2, Given.V3], Publishers);
    }

    [Fact]
    public void A_relay_catches_up_at_the_pace_of_its_child_unless_that_returns_no_credit()
    {
        Subscribe(after: 0);
        _node.Receive(Parent, new StreamRefused(Term.Zero, NodeId.None));
        LogEntry[] entries = [.. Enumerable.Range(1, 4).Select(i => Given.Carrying(1, i, Given.Reference(Given.B1, i)))];
        _node.Receive(Given.V2, new StreamBatch(entries, new LogIndex(100), StreamContent.Full, default));
        _node.Receive(Child, new StreamCredit(new LogIndex(3)));
        _node.Run(500);
        Assert.Equal([3], _node.Sent<StreamCredit>(Given.V2).Select(c => c.Applied.Value));
        _node.Run(500);
        Assert.Equal([3, 4], _node.Sent<StreamCredit>(Given.V2).Select(c => c.Applied.Value));
    }

    [Fact]
    public void A_validator_that_still_serves_an_earlier_subscription_is_told_to_stop()
    {
        KeepAlive(Given.V3, index: 5, times: 1);
        Assert.Equal(StreamContent.None, Assert.Single(_node.Sent<StreamSubscribe>(Given.V3)).Content);
    }

    [Fact]
    public void A_relay_that_hears_nobody_falls_silent()
    {
        Subscribe(after: 0);
        _node.Run(3_000);
        Assert.NotEmpty(_node.Sent<StreamBatch>(Child));
        _node.Forget();
        _node.Run(2_000);
        Assert.Empty(_node.Sent<StreamBatch>(Child));
    }

    [Fact]
    public void A_damaged_body_is_not_relayed_and_is_fetched_from_a_validator()
    {
        Subscribe(after: 0);
        BatchReference reference = Given.Reference(Given.B1, 1);
        var damaged = new BatchBody(reference, new Payload(reference.Bytes, new byte[reference.Bytes]));
        LogEntry entry = BatchPayload.Carrying(Given.Entry(1, 1, reference), damaged);
        _node.Receive(Parent, new StreamBatch([entry], entry.Index, StreamContent.Full, default));
        Assert.Empty(Relayed);
        Assert.Equal([Parent, Given.V2], Publishers);
        Assert.Equal(0, _node.Memory.Held(MemoryAccount.Bodies));
    }

    [Fact]
    public void Only_children_may_subscribe_and_they_cannot_feed_their_parent()
    {
        _node.Forget();
        _node.Receive(Parent, new StreamSubscribe(LogIndex.Zero, StreamContent.Full, new ByteCount(10_000)));
        Feed(Child, 1);
        Assert.Empty(_node.Network.Sent);
        Assert.Empty(_node.Probe.AppliedEntries);
        _node.AssertSound();
    }

    private void Subscribe(long after, long window = 10_000) =>
        _node.Receive(Child, new StreamSubscribe(new LogIndex(after), StreamContent.Full, new ByteCount(window)));

    private void Feed(NodeId from, params int[] indices)
    {
        foreach (LogEntry entry in indices.Select(i => Given.Carrying(1, i, Given.Reference(Given.B1, i))))
            _node.Receive(from, new StreamBatch([entry], entry.Index, StreamContent.Full, default));
    }

    private void KeepAlive(NodeId from, long index, int times)
    {
        for (int i = 0; i < times; i++)
        {
            _node.Receive(from, new StreamBatch([], new LogIndex(index), StreamContent.None, default));
            _node.Run(500);
        }
    }
}
