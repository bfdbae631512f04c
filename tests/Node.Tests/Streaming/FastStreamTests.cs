using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;

namespace Aurigraph.Node.Tests.Streaming;

/// <summary>slim-1 follows validator-2. Its window has 100 KB, and the election timeout is 300 ms.</summary>
public sealed class FastStreamTests : IDisposable
{
    private readonly NodeBench _node = new(Given.Node(Given.S1));

    public FastStreamTests() => _node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void A_node_leaves_a_dead_publisher_after_an_election_timeout()
    {
        FeedAndFallSilent(bytes: 30_000);

        Answer(Given.V3, applied: 5);
        _node.Run(160);

        Assert.Equal([Given.V3], Subscribed());
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(0, false)]
    public void A_node_goes_back_to_a_publisher_that_was_only_slow_but_not_to_one_that_is_behind(long applied, bool goesBack)
    {
        FeedAndFallSilent(bytes: 30_000);
        Answer(Given.V3, applied: 5);
        _node.Run(160);
        Answer(Given.V3, applied: 1);
        _node.Run(500);

        Answer(Given.V2, applied);

        Assert.Equal(goesBack ? Given.V2 : Given.V3, Subscribed().Last());
    }

    [Fact]
    public void A_node_stays_with_a_publisher_that_answers_although_it_has_nothing_new()
    {
        FeedAndFallSilent(bytes: 30_000);

        Answer(Given.V3, applied: 5);
        Answer(Given.V2, applied: 1);
        _node.Run(160);

        Assert.Contains(_node.Sent<StreamSubscribe>(Given.V2), message => message.IsQuestion);
        Assert.Empty(Subscribed());
    }

    [Fact]
    public void A_node_that_hears_nobody_stays()
    {
        FeedAndFallSilent(bytes: 30_000);

        _node.Run(160);

        Assert.Empty(Subscribed());
    }

    [Fact]
    public void A_node_stays_if_no_other_validator_has_more()
    {
        FeedAndFallSilent(bytes: 30_000);

        Answer(Given.V3, applied: 1);
        _node.Run(160);

        Assert.Empty(Subscribed());
    }

    [Fact]
    public void A_pause_in_a_slow_stream_causes_no_question()
    {
        FeedAndFallSilent(bytes: 1_000);

        Assert.Empty(_node.Sent<StreamSubscribe>());
    }

    [Fact]
    public void The_subscribers_of_a_new_leader_spread_over_the_validators_that_did_not_lead()
    {
        NodeId[] subscribers = [.. Enumerable.Range(1, 6).Select(NodeId.Slim)];
        List<NodeId> publishers = [];
        foreach (NodeId subscriber in subscribers)
        {
            using var node = new NodeBench(Given.Node(subscriber, validators: 4) with { Subscribers = [.. subscribers] });
            node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
            node.Receive(Publisher(node), new StreamBatch([], LogIndex.Zero, StreamContent.None, default));
            node.Receive(NodeId.Validator(4), new LeaderAnnouncement(new Term(2)));
            publishers.Add(Publisher(node));
        }

        Assert.Equal([(Given.V2, 3), (Given.V3, 3)], publishers.CountBy(p => p).Select(p => (p.Key, p.Value)).Order());

        static NodeId Publisher(NodeBench node) =>
            node.Network.Sent.Last(sent => sent.Message is StreamSubscribe { Content: StreamContent.Full }).To;
    }

    private void FeedAndFallSilent(long bytes)
    {
        LogEntry entry = Given.Carrying(1, 1, Given.Reference(Given.B1, 1, bytes: bytes));
        _node.Receive(Given.V2, new StreamBatch([entry], entry.Index, StreamContent.Full, default), TrafficClass.Bulk);
        _node.Forget();
        _node.Run(160);
    }

    private void Answer(NodeId validator, long applied) =>
        _node.Receive(validator, new StreamBatch([], new LogIndex(applied), StreamContent.None, default));

    private IEnumerable<NodeId> Subscribed() =>
        _node.Network.Sent.Where(sent => sent.Message is StreamSubscribe { Content: StreamContent.Full }).Select(sent => sent.To);
}
