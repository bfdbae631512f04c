using Aurigraph.Checkers;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Tests.Journal;

public sealed class JournalReplayTests
{
    private static readonly NodeId Origin = NodeId.Business(1);
    private static readonly NodeId Leader = NodeId.Validator(1);
    private readonly ManualClock _clock = new();
    private readonly MemoryJournal _file = new();
    private readonly JournalProbe _probe;

    public JournalReplayTests() => _probe = new JournalProbe(_clock, _file);

    [Fact]
    public void Recorded_events_are_replayed_with_their_times()
    {
        At(1.0);
        _probe.On(new Submitted(Origin, new TransactionGroup([Ns(1.0), Ns(1.0)])));
        At(1.1);
        _probe.On(new Admitted(Origin, 2));
        OriginBatch batch = Closed(1.0, 2);
        Final(batch, 1.3);
        Recorder told = Replay(end: 3);
        Assert.Equal((2, 2, 2, 0),
            (told.Transactions.Submitted, told.Transactions.Admitted, told.Transactions.Final, told.Transactions.InFlight));
        Assert.Equal(300, told.Transactions.Steadiness.Whole().ToDistribution().P50!.Value, 1.0);
    }

    [Fact]
    public void Transactions_that_never_reached_their_node_are_rejected_as_unreachable()
    {
        At(1);
        _probe.On(new Submitted(Origin, new TransactionGroup([Ns(1), Ns(1), Ns(1)])));
        _probe.On(new Admitted(Origin, 1));
        Recorder told = Replay(end: 2, died: Origin);
        Assert.Equal((3, 1, 2, 1),
            (told.Transactions.Submitted, told.Transactions.Admitted, told.Transactions.Rejected, told.Transactions.Abandoned));
        Assert.Equal(2, told.Transactions.Rejections["unreachable"]);
    }

    [Theory]
    [InlineData(true, 3, 0)]
    [InlineData(false, 0, 2)]
    public void At_the_end_unanswered_transactions_are_in_flight_only_if_their_node_still_works(bool works, int inFlight, int rejected)
    {
        At(1);
        _probe.On(new Submitted(Origin, new TransactionGroup([Ns(1), Ns(1), Ns(1)])));
        _probe.On(new Admitted(Origin, 1));
        if (!works)
            Final(Closed(1, 1), 1.3);

        Recorder told = Replay(end: 2);

        Assert.Equal((inFlight, rejected), (told.Transactions.InFlight, told.Transactions.Rejected));
    }

    [Fact]
    public void Transactions_that_find_their_node_dead_are_rejected_once()
    {
        At(1);
        _probe.On(new Submitted(Origin, new TransactionGroup([Ns(1), Ns(1)])));
        At(3);
        _probe.On(new Rejected(Origin, RejectionReason.Unreachable, new TransactionGroup([Ns(1), Ns(1)]), 2));
        _probe.On(new Submitted(Origin, new TransactionGroup([Ns(3)])));
        _probe.On(new Rejected(Origin, RejectionReason.Unreachable, new TransactionGroup([Ns(3)]), 1));
        Recorder told = Replay(end: 4, died: Origin, at: 2);
        Assert.Equal((3, 3), (told.Transactions.Submitted, told.Transactions.Rejected));
    }

    [Fact]
    public void Different_balances_after_the_same_entry_are_a_safety_violation()
    {
        At(1);
        _probe.On(new BalancesChanged(Leader, new LogIndex(4), 1));
        _probe.On(new BalancesChanged(NodeId.Validator(2), new LogIndex(4), 2));
        Assert.Contains("balances after entry 4", Assert.Single(Replay(end: 2).Safety.Violations), StringComparison.Ordinal);
    }

    [Fact]
    public void Membership_changes_are_replayed_and_checked()
    {
        At(1);
        _probe.On(new ConfigurationAdopted(Leader, new LogIndex(7), new MemberConfiguration([V(1), V(2), V(3), V(4), V(5)], [V(6)])));
        Recorder told = Replay(end: 2);
        Assert.Equal([V(1), V(2), V(3), V(4), V(5)], told.Members.Voters);
        Assert.Empty(told.Safety.Violations);

        _probe.On(new ConfigurationAdopted(Leader, new LogIndex(9), new MemberConfiguration([V(1)])));
        Assert.Contains("which is neither a single-server nor a joint change", Assert.Single(Replay(end: 2).Safety.Violations),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_membership_change_is_recorded_as_such_with_its_fingerprint()
    {
        At(1);
        ConfigurationChange one = new([new MemberChange(MemberChangeKind.AddLearner, V(5))]),
            two = new([new MemberChange(MemberChangeKind.AddVoter, V(5))], ChangeTransition.Explicit, [1, 2]);
        _probe.On(new LogAppended(Leader, new Term(1),
            [new LogEntry(new Term(1), new LogIndex(1), one), new LogEntry(new Term(1), new LogIndex(2), two)]));
        _probe.On(new LogAppended(V(2), new Term(1), [new LogEntry(new Term(1), new LogIndex(1), one)]));
        IReadOnlyList<string> violations = Replay(end: 2).Safety.Violations;
        // Two membership changes in a log that no node has applied.
        Assert.Contains("configuration safety: the log of validator-1 has configuration changes at 1 and 2", Assert.Single(violations),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_truncated_record_is_refused()
    {
        At(1);
        _probe.On(new LeaderChanged(Leader, new Term(1), Leader));
        var cut = new JournalRecord(_file.Records[0].Bytes[..^2]);
        Assert.Throws<FormatException>(() => cut.Event(VirtualTime.Zero));
    }

    private OriginBatch Closed(double scheduled, int count)
    {
        var group = new TransactionGroup([.. Enumerable.Repeat(Ns(scheduled), count)]) { AdmittedAt = _clock.Now };
        var batch = new OriginBatch([group], count, count * 250L) { ClosedAt = _clock.Now };
        _probe.On(new BatchClosed(Origin, batch, BatchCloseReason.Delay));
        return batch;
    }

    private void Final(OriginBatch batch, double at)
    {
        batch.Reference = new BatchReference(new BatchId(Origin, 1, 1), 5UL, batch.Count, batch.Bytes);
        At(at);
        _probe.On(new BatchFinal(Origin, batch, new FinalityStamp(_clock.Now, _clock.Now)));
    }

    private Recorder Replay(double end, NodeId died = default, double at = double.PositiveInfinity)
    {
        var clock = new ReplayClock();
        Recorder recorder = NewRecorder(clock);
        var replay = new JournalReplay(recorder, clock, VirtualTime.Zero);
        JournalRecord[] before = [.. _file.Records.TakeWhile(r => r.At.Nanoseconds < at * 1e9)];
        foreach (JournalRecord record in before)
            replay.Replay(record.Event(VirtualTime.Zero), record.At);
        if (!died.IsNone)
            replay.Died(died, new VirtualTime(Ns(Math.Min(at, end))));
        foreach (JournalRecord record in _file.Records.Skip(before.Length))
            replay.Replay(record.Event(VirtualTime.Zero), record.At);
        replay.End(new VirtualTime(Ns(end)));
        return recorder;
    }

    private static Recorder NewRecorder(IClock clock) =>
        new(clock, new RunWindow(VirtualTime.Zero, new VirtualTime(Ns(10))), VotingConfiguration.Of(4, QuorumRule.Majority),
            new SafetySettings(Checks: true, HasSeparateBodies: true), Duration.FromMilliseconds(50));

    private void At(double seconds) => _clock.Now = new VirtualTime(Ns(seconds));

    private static NodeId V(int number) => NodeId.Validator(number);

    private static long Ns(double seconds) => (long)(seconds * 1e9);

    private sealed class ManualClock : IClock
    {
        public VirtualTime Now { get; set; }
    }

    private sealed class MemoryJournal : IJournalFile
    {
        public List<JournalRecord> Records { get; } = [];

        public void Add(ReadOnlySpan<byte> record) => Records.Add(new JournalRecord(record.ToArray()));
    }
}
