using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Streaming;

/// <summary>slim-1 is the third subscriber. Validators 2 and 3 do not lead, and it subscribes to validator-2.</summary>
public sealed class StreamSubscriberActorTests : IDisposable
{
    private readonly NodeBench _node = new(Given.Node(Given.S1));

    public StreamSubscriberActorTests() => _node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void Business_and_slim_nodes_are_spread_round_robin_over_the_followers()
    {
        var feeders = new List<NodeId>();
        foreach (NodeId observer in new[] { Given.B1, Given.B2, Given.S1 })
        {
            using var node = new NodeBench(Given.Node(observer));
            node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
            feeders.AddRange(node.Network.Sent.Where(s => s.Message is StreamSubscribe).Select(s => s.To));
        }
        Assert.Equal([Given.V2, Given.V3, Given.V2], feeders);
    }

    [Fact]
    public void A_node_that_hears_of_no_leader_subscribes_by_itself()
    {
        using var node = new NodeBench(Given.Node(Given.S1));
        Assert.Empty(node.Network.Sent);
        node.Run(600);
        Assert.Single(node.Sent<StreamSubscribe>());
    }

    [Fact]
    public void Streamed_entries_are_applied_in_log_order_and_archived()
    {
        Feed(1, 2, 3);
        Assert.Equal([1L, 2L, 3L], _node.Probe.AppliedEntries.Select(a => a.Index.Value));
        Assert.Equal(3000, _node.Archive.Bytes);
        Assert.Equal(0, _node.Memory.Held(MemoryAccount.Bodies));
    }

    [Fact]
    public void Bodies_checked_out_of_order_are_applied_in_order()
    {
        _node.Compute.Holding.Add(ComputeKind.CheckDigest);
        Feed(1);
        Feed(2);
        _node.Compute.Complete(ComputeKind.CheckDigest, position: 1);
        _node.Settle();
        Assert.Empty(_node.Probe.AppliedEntries);
        _node.Compute.Complete(ComputeKind.CheckDigest);
        _node.Settle();
        Assert.Equal([1L, 2L], _node.Probe.AppliedEntries.Select(a => a.Index.Value));
    }

    [Fact]
    public void Bodies_are_checked_together_until_they_have_256_KB()
    {
        LogEntry[] entries = [.. Enumerable.Range(1, 5).Select(i => Given.Carrying(1, i, Given.Reference(Given.B1, i, bytes: 100_000)))];
        _node.Receive(Given.V2, new StreamBatch(entries, new LogIndex(5), StreamContent.Full, default));
        Assert.Equal([(3, 300_000L), (2, 200_000L)], _node.Compute.Jobs.Select(j => (j.Bodies, j.Bytes)));
        Assert.Equal(500_000, _node.Archive.Bytes);
    }

    [Fact]
    public void Nothing_after_a_gap_within_a_message_is_applied()
    {
        Feed(1, 2, 4);
        Assert.Equal(2, _node.Probe.AppliedEntries.Count);
        _node.AssertSound();
    }

    [Fact]
    public void Missing_entries_that_arrive_after_a_gap_are_applied_without_another_subscription()
    {
        Feed(3);
        _node.Forget();
        Feed(1, 2, 3);
        _node.Run(600);
        Assert.Equal(3, _node.Probe.AppliedEntries.Count);
        Assert.Empty(Subscriptions());
    }

    [Fact]
    public void Repeated_entries_are_applied_once()
    {
        Feed(1, 2);
        Feed(1, 2, 3);
        Assert.Equal(3, _node.Probe.AppliedEntries.Count);
    }

    [Fact]
    public void A_node_resumes_the_stream_at_its_applied_index_from_another_validator()
    {
        Feed(1, 2);
        _node.Forget();
        _node.Run(2000);
        StreamSubscribe subscribe = Assert.Single(Subscriptions(Given.V3));
        Assert.Equal(new LogIndex(2), subscribe.After);
    }

    [Fact]
    public void A_node_whose_validator_becomes_leader_subscribes_to_another()
    {
        _node.Forget();
        _node.Receive(Given.V2, new LeaderAnnouncement(new Term(2)));
        Assert.Single(Subscriptions());
        Assert.Empty(Subscriptions(Given.V2));
    }

    [Fact]
    public void A_node_that_was_never_answered_asks_again_when_a_leader_is_elected()
    {
        _node.Forget();
        _node.Receive(Given.V3, new LeaderAnnouncement(new Term(2)));
        Assert.Single(Subscriptions());
    }

    [Fact]
    public void A_node_whose_validator_still_follows_stays_with_it()
    {
        _node.Receive(Given.V2, new StreamBatch([], default, StreamContent.None, default));
        _node.Forget();
        _node.Receive(Given.V3, new LeaderAnnouncement(new Term(2)));
        Assert.Empty(Subscriptions());
    }

    [Fact]
    public void A_node_that_a_leader_of_the_last_release_refuses_turns_to_the_next_validator()
    {
        _node.Receive(Given.V2, new StreamBatch([], default, StreamContent.None, default));
        _node.Forget();
        _node.Receive(Given.V2, new StreamRefused(new Term(2), Given.V2));
        Assert.Single(Subscriptions());
        Assert.Single(Subscriptions(Given.V3));
    }

    [Fact]
    public void A_validator_that_goes_on_after_its_answer_is_told_to_stop()
    {
        Feed(1);
        _node.Run(1100);
        _node.Forget();
        _node.Receive(Given.V3, new StreamBatch([], new LogIndex(1), StreamContent.None, default));
        Assert.Empty(_node.Sent<StreamSubscribe>(Given.V3));
        _node.Receive(Given.V3, new StreamBatch([], new LogIndex(1), StreamContent.None, default));
        Assert.Equal(StreamContent.None, Assert.Single(_node.Sent<StreamSubscribe>(Given.V3)).Content);
    }

    [Fact]
    public void A_node_is_fed_by_one_validator_at_a_time()
    {
        _node.Receive(Given.V3, Batch(1));
        Assert.Empty(_node.Probe.AppliedEntries);
    }

    [Fact]
    public void Keepalives_keep_a_node_with_its_validator()
    {
        _node.Forget();
        for (int i = 0; i < 10; i++)
        {
            _node.Receive(Given.V2, new StreamBatch([], default, StreamContent.None, default));
            _node.Run(500);
        }
        Assert.Empty(Subscriptions());
    }

    [Fact]
    public void A_lost_stream_batch_is_requested_again()
    {
        Feed(1);
        _node.Forget();
        Feed(3);
        Feed(4);
        Assert.Empty(Subscriptions());
        _node.Run(500);
        Assert.Equal(new LogIndex(1), Assert.Single(Subscriptions()).After);
        Assert.Single(_node.Probe.AppliedEntries);
    }

    [Fact]
    public void A_node_that_stays_behind_although_its_validator_is_alive_subscribes_again()
    {
        Feed(1);
        _node.Forget();
        for (int i = 0; i < 14; i++)
        {
            _node.Receive(Given.V2, new StreamBatch([], new LogIndex(9), StreamContent.None, default));
            _node.Run(500);
        }
        Assert.NotEmpty(Subscriptions());
        Assert.InRange(Subscriptions().Count, 1, 2);
        Assert.All(Subscriptions(), s => Assert.Equal(new LogIndex(1), s.After));
    }

    [Fact]
    public void Applied_entries_are_credited()
    {
        for (int i = 1; i <= 26; i++)
            Feed(i);
        Assert.Equal(new LogIndex(24), Assert.Single(_node.Sent<StreamCredit>(Given.V2)).Applied);
        _node.Run(500);
        Assert.Equal(new LogIndex(26), _node.Sent<StreamCredit>(Given.V2)[^1].Applied);
    }

    [Fact]
    public void Without_memory_the_stream_resumes_later_where_it_stopped()
    {
        Feed(1);
        _node.Memory.Refusing.Add(MemoryAccount.Bodies);
        _node.Forget();
        Feed(2, 3);
        Assert.Single(_node.Probe.AppliedEntries);
        _node.Memory.Refusing.Clear();
        _node.Run(600);
        Assert.Equal(new LogIndex(1), Assert.Single(Subscriptions()).After);
    }

    [Fact]
    public void A_restarted_node_resumes_the_stream_after_its_checkpoint()
    {
        _node.Run(800);
        Feed(1);
        _node.Crash();
        _node.Start();
        _node.Forget();
        _node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
        Assert.Equal(new LogIndex(1), Subscriptions().Single().After);
    }

    [Fact]
    public void An_origin_that_follows_the_stream_learns_there_that_its_batch_is_final()
    {
        using var node = new NodeBench(Given.Node(Given.B1));
        node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
        node.Submit(Given.Transactions(10));
        BatchReference reference = node.Sent<BodyPush>()[0].Body.Reference;
        node.Receive(Given.V2, new StreamBatch([Given.Carrying(1, 1, reference)], new LogIndex(1), StreamContent.Full, default));
        Assert.Single(node.Probe.Final);
        Assert.Equal(0, node.Memory.Held(MemoryAccount.Mempool));
    }

    [Fact]
    public void A_node_ignores_stream_messages_from_non_validators()
    {
        _node.Forget();
        _node.Receive(Given.Stranger, new LeaderAnnouncement(new Term(9)));
        _node.Receive(Given.Stranger, new StreamRefused(new Term(9), Given.V2));
        _node.Receive(NodeId.None, Batch(1));
        Assert.Empty(_node.Network.Sent);
        Assert.Empty(_node.Probe.AppliedEntries);
        _node.AssertSound();
    }

    [Fact]
    public void A_node_whose_own_disk_holds_up_the_stream_asks_no_other_validator_for_more()
    {
        _node.Archive.IsStalled = true;
        Feed(1, 2);
        _node.Forget();
        for (int beat = 0; beat < 30; beat++)
        {
            _node.Receive(Given.V2, new StreamBatch([], new LogIndex(9), StreamContent.Full, default), TrafficClass.Bulk);
            _node.Run(500);
        }
        Assert.DoesNotContain(_node.Network.Sent, sent => sent.Message is StreamSubscribe { IsQuestion: false });
    }

    /// <summary>The requests for the stream, without questions and cancellations.</summary>
    private List<StreamSubscribe> Subscriptions(NodeId to = default) =>
    [
        .. _node.Network.Sent.Where(s => to.IsNone || s.To == to).Select(s => s.Message).OfType<StreamSubscribe>()
            .Where(s => s.Content == StreamContent.Full),
    ];

    private void Feed(params int[] indices) => _node.Receive(Given.V2, Batch(indices), TrafficClass.Bulk);

    private static StreamBatch Batch(params int[] indices) =>
        new([.. indices.Select(i => Given.Carrying(1, i, Given.Reference(Given.B1, i)))], new LogIndex(indices[^1]),
            StreamContent.Full, default);
}
