using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Streaming;

/// <summary>The committed stream from validator-2 to slim-1. validator-1 leads.</summary>
public sealed class StreamPublisherTests : IDisposable
{
    private readonly NodeBench _node = new(Given.Node(Given.V2));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void Applied_entries_are_collected_briefly_and_sent_together()
    {
        Subscribe(after: 0);
        Commit(3);
        Assert.Empty(Streamed());
        _node.Run(5);
        Assert.Equal([1L, 2L, 3L], Assert.Single(_node.Sent<StreamBatch>(Given.S1), b => b.Entries.Count > 0).Entries.Select(e =>
            e.Index.Value));
    }

    [Fact]
    public void A_subscriber_that_missed_entries_gets_them_first()
    {
        Commit(3);
        Subscribe(after: 1);
        Commit(4);
        _node.Run(10);
        Assert.Equal([2L, 3L, 4L], Streamed());
    }

    [Fact]
    public void No_more_is_sent_than_the_subscriber_has_room_for_until_it_sends_credit()
    {
        Subscribe(after: 0, window: 2500);
        Commit(6);
        _node.Run(10);
        Assert.Equal([1L, 2L], Streamed());
        _node.Receive(Given.S1, new StreamCredit(new LogIndex(2)));
        Assert.Equal([1L, 2L, 3L, 4L], Streamed());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(12)]
    public void A_backlog_or_a_burst_that_is_larger_than_a_frame_leaves_in_several_messages(int backlog)
    {
        var frame = new ByteCount(5_000);
        using var node = new NodeBench(Given.Node(Given.V2) with { Frames = new FrameLimits(frame, frame, frame) });
        LogEntry[] entries = [.. Enumerable.Range(1, 12).Select(i => Entry(i))];
        foreach (LogEntry entry in entries)
            node.Push(((BatchPayload)entry.Payload!).Reference);
        node.Append(0, backlog, entries);
        node.Receive(Given.S1, new StreamSubscribe(LogIndex.Zero, StreamContent.Full, new ByteCount(1_000_000)));
        node.Append(12, 12);
        node.Run(10);
        node.AssertSound();
        Assert.Equal(entries.Select(e => e.Index.Value), Streamed(node));
        Assert.All(node.Sent<StreamBatch>(Given.S1), message => Assert.InRange(message.WireSize, 0, frame.Bytes));
    }

    [Fact]
    public void A_node_that_sends_more_than_a_frame_holds_stops_as_a_live_one_does()
    {
        var frame = new ByteCount(1_000);
        using var node = new NodeBench(Given.Node(Given.V2) with { Frames = new FrameLimits(frame, frame, frame) });
        node.Push(Given.Reference(Given.B1, 1));
        node.Append(0, 1, Entry(1));
        node.Receive(Given.S1, new StreamSubscribe(LogIndex.Zero, StreamContent.Full, new ByteCount(1_000_000)));
        Assert.Contains("the largest frame has 1000", Assert.Single(node.Probe.Failures).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_refused_stream_batch_is_sent_when_there_is_room()
    {
        Subscribe(after: 0);
        _node.Network.Full.Add((Given.S1, TrafficClass.Bulk));
        Commit(2);
        _node.Run(10);
        Assert.Empty(Streamed());
        _node.Drained(Given.S1, TrafficClass.Bulk);
        Assert.Equal([1L, 2L], Streamed());
    }

    [Fact]
    public void A_refused_stream_batch_is_sent_even_without_a_notice_of_room()
    {
        Subscribe(after: 0);
        _node.Network.Full.Add((Given.S1, TrafficClass.Bulk));
        Commit(2);
        _node.Run(10);
        _node.Network.Full.Clear();
        _node.RunLed(1000);
        Assert.Equal([1L, 2L], Streamed());
    }

    [Fact]
    public void An_idle_feed_sends_keepalives()
    {
        Subscribe(after: 0);
        _node.Forget();
        _node.RunLed(3000);
        Assert.InRange(_node.Sent<StreamBatch>(Given.S1).Count, 3, 6);
    }

    [Fact]
    public void A_leader_feeds_a_node_that_asks_and_tells_it_who_leads()
    {
        using NodeBench node = new NodeBench(Given.Node(Given.V1)).Elected();
        node.Forget();
        node.Receive(Given.S1, new StreamSubscribe(default, StreamContent.Full, new ByteCount(1000)));
        Assert.NotEmpty(node.Sent<StreamBatch>(Given.S1));
        Assert.Single(node.Sent<LeaderAnnouncement>(Given.S1));
    }

    [Fact]
    public void A_new_leader_announces_itself_to_an_observer_of_a_tree_that_it_feeds()
    {
        using var node = new NodeBench(Given.Node(Given.V2) with { DirectSubscribers = [Given.B1, Given.B2] });
        node.Receive(Given.S1, new StreamSubscribe(default, StreamContent.Full, new ByteCount(1000)));
        node.Run(600);
        node.Receive(new VoteResponse(Given.V1, Given.V2, node.SentText<VoteRequest>()[^1].Term, Granted: true));
        Assert.Single(node.Sent<LeaderAnnouncement>(Given.S1));
    }

    [Fact]
    public void A_question_gets_one_answer_with_the_applied_index()
    {
        Commit(2);
        _node.Receive(Given.S1, StreamSubscribe.Question);
        Commit(3);
        _node.RunLed(2000);
        Assert.Equal(new LogIndex(2), Assert.Single(_node.Sent<StreamBatch>(Given.S1)).Applied);
    }

    [Fact]
    public void A_single_validator_feeds_although_it_leads()
    {
        using var node = new NodeBench(Given.Node(Given.V1, validators: 1));
        node.Run(700);
        node.Receive(Given.S1, new StreamSubscribe(default, StreamContent.Full, new ByteCount(1000)));
        Assert.Empty(node.Sent<StreamRefused>());
        Assert.NotEmpty(node.Sent<StreamBatch>(Given.S1));
    }

    [Theory]
    [InlineData(5, 16_000_000, 10)]
    [InlineData(100, 2_000_000, 3)]
    [InlineData(100, 4_000_000, 5)]
    [InlineData(100, 16_000_000, 10)]
    public void An_observer_gets_larger_messages_if_its_window_allows(int delayMs, long window, int entries)
    {
        using var node = new NodeBench(
            Given.Node(Given.V2) with { ObserverDelay = Duration.FromMilliseconds(delayMs), ObserverWindow = new ByteCount(window) });
        node.Receive(Given.S1, new StreamSubscribe(LogIndex.Zero, StreamContent.Full, new ByteCount(window)));
        BatchReference[] batches = [.. Enumerable.Range(1, 12).Select(i => Given.Reference(Given.B1, i, bytes: 100_000))];
        foreach (BatchReference batch in batches)
            node.Push(batch);
        node.Append(0, batches.Length, [.. batches.Select(b => Given.Entry(1, b.Id.Sequence, b))]);
        Assert.Equal(entries, node.Sent<StreamBatch>(Given.S1).First(b => b.Entries.Count > 0).Entries.Count);
    }

    [Fact]
    public void A_subscriber_that_needs_compacted_entries_gets_a_snapshot_and_then_the_rest()
    {
        using var node = new NodeBench(Given.Node(Given.V2), start: false);
        node.Log.Restore(0, new HardState(new Term(1), NodeId.None, new LogIndex(1)), [.. Enumerable.Range(1, 2).Select(i => Entry(i))]);
        node.State.Last = new LedgerState(new LogIndex(4), 17, [new OriginMark(Given.B1, 1, 4)]) { Term = new Term(1) };
        node.Start();
        node.Receive(Given.S1, new StreamSubscribe(default, StreamContent.Headers, new ByteCount(10_000)));
        node.Run(100);
        SnapshotChunk[] chunks = [.. node.Sent<SnapshotChunk>(Given.S1)];
        Assert.Equal(new LogIndex(4), chunks[0].Mark.Index);
        Assert.Empty(Streamed(node));
        node.Receive(Given.S1, new StreamSubscribe(new LogIndex(4), StreamContent.Headers, new ByteCount(10_000)));
        node.Push(Given.Reference(Given.B1, 5));
        node.Append(4, 5, Entry(5));
        node.RunLed(1000);
        Assert.Equal([5L], Streamed(node));
        node.AssertSound();
    }

    private static LogEntry Entry(long index) => Given.Entry(1, index, Given.Reference(Given.B1, index));

    private static long[] Streamed(NodeBench node) =>
        [.. node.Sent<StreamBatch>(Given.S1).SelectMany(b => b.Entries).Select(e => e.Index.Value)];

    private long[] Streamed() => Streamed(_node);

    private void Subscribe(long after, long window = 100_000) =>
        _node.Receive(Given.S1, new StreamSubscribe(new LogIndex(after), StreamContent.Full, new ByteCount(window)));

    /// <summary>Appends and commits entries until the log has the given number of batches of one origin.</summary>
    private void Commit(int count)
    {
        int first = _node.Log.Entries.Count;
        LogEntry[] entries = [.. Enumerable.Range(first + 1, count - first).Select(i => Entry(i))];
        foreach (LogEntry entry in entries)
            _node.Push(((BatchPayload)entry.Payload!).Reference);
        _node.Append(first, count, entries);
    }
}
