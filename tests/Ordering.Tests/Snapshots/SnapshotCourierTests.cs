using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Ordering.Tests.Harness;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests.Snapshots;

public sealed class SnapshotCourierTests
{
    private const long Total = 600_000;
    private readonly SnapshotCourier<State> _courier;
    private readonly List<(NodeId To, SnapshotPart Part)> _sent = [];
    private readonly List<(NodeId To, bool Delivered)> _ended = [];
    private PartOutcome _outcome = PartOutcome.Sent;
    private VirtualTime _now = new(1_000_000);

    public SnapshotCourierTests() => _courier = new SnapshotCourier<State>(
        new ByteCount(1_000_000_000),
        (to, _, part) =>
        {
            _sent.Add((to, part));
            return _outcome;
        },
        (to, delivered) => _ended.Add((to, delivered)));

    [Fact]
    public void A_delivered_state_is_reported_and_disposed_of()
    {
        State state = Begin(Given.V2);
        for (long received = 0; received < Total; received = _sent[^1].Part.Offset + _sent[^1].Part.Length)
        {
            Pass(10);
            _courier.Arrived(Given.V2, new LogIndex(9), new Term(2), received, _now);
        }
        _courier.Arrived(Given.V2, new LogIndex(9), new Term(2), Total, _now);
        Assert.Equal([(Given.V2, true)], _ended);
        Assert.True(state.IsDisposed);
        Assert.False(_courier.IsSendingTo(Given.V2));
        Assert.Null(_courier.Wait(_now));
    }

    [Fact]
    public void A_receiver_that_never_answers_is_given_up()
    {
        Begin(Given.V2);
        for (int i = 0; i < 40 && _ended.Count == 0; i++)
            Pass(1000);
        Assert.Equal([(Given.V2, false)], _ended);
    }

    [Fact]
    public void An_answer_about_another_snapshot_is_ignored()
    {
        Begin(Given.V2);
        _courier.Arrived(Given.V2, new LogIndex(8), new Term(2), Total, _now);
        _courier.Arrived(Given.V2, new LogIndex(9), new Term(1), Total, _now);
        _courier.Arrived(Given.V3, new LogIndex(9), new Term(2), Total, _now);
        Assert.Empty(_ended);
    }

    [Fact]
    public void A_newer_state_replaces_the_one_on_its_way_without_a_report()
    {
        State older = Begin(Given.V2);
        State newer = Begin(Given.V2);
        Assert.True(older.IsDisposed);
        Assert.False(newer.IsDisposed);
        Assert.Empty(_ended);
    }

    [Fact]
    public void A_part_that_must_be_read_first_is_sent_after_the_read()
    {
        _outcome = PartOutcome.Reading;
        State state = Begin(Given.V2);
        Pass(10);
        SnapshotPart part = Assert.Single(_sent).Part;
        _outcome = PartOutcome.Sent;
        _courier.PartRead(Given.V2, new State(), part, _now);
        Assert.Single(_sent);
        _courier.PartRead(Given.V2, state, part, _now);
        Assert.Equal((Given.V2, part), _sent[1]);
    }

    [Fact]
    public void A_refused_part_is_sent_again_when_there_is_room()
    {
        _outcome = PartOutcome.Refused;
        Begin(Given.V2);
        _outcome = PartOutcome.Sent;
        _courier.Send(_now);
        Assert.Equal(_sent[0], _sent[1]);
    }

    private State Begin(NodeId to, long index = 9)
    {
        var state = new State();
        _courier.Begin(to, new SnapshotMark(new LogIndex(index), new Term(2), new MemberConfiguration([Given.V1])), Total, state);
        _courier.Send(_now);
        return state;
    }

    private void Pass(double milliseconds)
    {
        _now += Duration.FromMilliseconds(milliseconds);
        _courier.CheckTimeouts(_now);
    }

    private sealed class State : IDisposable
    {
        public bool IsDisposed { get; private set; }

        public void Dispose() => IsDisposed = true;
    }
}
