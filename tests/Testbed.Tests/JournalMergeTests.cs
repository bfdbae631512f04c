using Aurigraph.Checkers;
using Aurigraph.Consensus.Log;
using Aurigraph.Live.Journal;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Replay;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Tests;

/// <summary>The leader of three voters is on a host whose clock is right. A follower's clock is an hour ahead, and known within
/// 2 ms.</summary>
public sealed class JournalMergeTests : IDisposable
{
    private const double HourMs = 3_600_000;

    private static readonly NodeId Leader = NodeId.Validator(1);
    private static readonly NodeId Follower = NodeId.Validator(2);
    private static readonly LogEntry[] Entry = [new(new Term(1), new LogIndex(1), null)];

    private readonly string _folder = Directory.CreateTempSubdirectory("aurigraph-merge-").FullName;
    private readonly SafetyMonitor _monitor = new(VotingConfiguration.Of(3, QuorumRule.Majority));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_commit_waits_for_a_write_that_the_clocks_put_slightly_later()
    {
        RunStep[] steps = Merged(OfLeader(), OfFollower((101.5, new Durable(Follower, Entry))));

        Assert.Empty(_monitor.Violations);
        Assert.Equal([typeof(Durable), typeof(Durable), typeof(Committed)], steps.Select(s => s.Event!.GetType()));
        Assert.Equal([99, 101.5, 101.5], steps.Select(s => s.At.Milliseconds));
    }

    [Fact]
    public void A_commit_before_its_quorum_by_more_than_the_bound_is_a_violation()
    {
        Merged(OfLeader(), OfFollower((102.5, new Durable(Follower, Entry))));

        Assert.StartsWith("committed is durable", Assert.Single(_monitor.Violations), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(90, true)]
    [InlineData(110, false)] // Its journal covers the time of the commit, and has no write.
    public void A_commit_is_not_judged_if_its_quorum_may_be_in_a_lost_journal(double lostMs, bool isUnknown)
    {
        RunStep[] steps = Merged(OfLeader(), OfFollower() with { LostAt = At(HourMs + lostMs) });

        Assert.Equal((isUnknown, !isUnknown), (steps[^1].IsCauseUnknown, _monitor.IsViolated));
    }

    [Fact]
    public void The_times_in_a_notice_of_finality_are_converted_from_the_clock_of_the_leader()
    {
        var origin = NodeId.Business(1);
        var batch = new OriginBatch([], 1, 1) { Reference = new BatchReference(new BatchId(origin, 1, 1), 5UL, 1, 1) };

        RunStep[] steps = Merged(OfLeader(), OfFollower((105, new BatchFinal(origin, batch, new FinalityStamp(At(95), At(100))))));

        Assert.Equal(new FinalityStamp(At(95), At(100)), ((BatchFinal)steps[^1].Event!).Stamp);
    }

    private static VirtualTime At(double milliseconds) => new((long)(milliseconds * 1e6));

    private HostJournals OfLeader() =>
        Written("leader", HostClock.Same, [(99, new Durable(Leader, Entry)), (100, new Committed(Leader, true, Entry))]);

    private HostJournals OfFollower(params (double Ms, NodeEvent Event)[] events) => Written("follower",
        new HostClock(VirtualTime.Zero, Duration.FromMilliseconds(HourMs), 0, Duration.FromMilliseconds(2)), events);

    private HostJournals Written(string name, HostClock clock, (double Ms, NodeEvent Event)[] events)
    {
        var now = new ReplayClock();
        using var journal = new MappedJournal(Path.Combine(_folder, name));
        var probe = new JournalProbe(now, journal);
        foreach ((double ms, NodeEvent nodeEvent) in events)
        {
            now.Now = clock.ToHost(At(ms));
            probe.On(nodeEvent);
        }
        return new HostJournals([Path.Combine(_folder, name)], [], clock) { HasValidators = true };
    }

    private RunStep[] Merged(params HostJournals[] hosts)
    {
        var probe = new SafetyProbe(_monitor);
        List<RunStep> steps = [];
        foreach (RunStep step in new JournalMerge(hosts, VirtualTime.Zero, e => SafetyProbe.LacksCause(_monitor, e)).Until(At(1_000)))
        {
            _monitor.IsCauseUnknown = step.IsCauseUnknown;
            probe.On(step.Event!);
            steps.Add(step);
        }
        return [.. steps];
    }
}
