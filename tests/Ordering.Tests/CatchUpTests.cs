using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Tests.Harness;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests;

/// <summary>The work to get through a backlog grows with its length, and not with the square of its length.</summary>
public sealed class CatchUpTests
{
    private const int Backlog = 20_000;
    private const int AppendEntries = 1_000;
    private const int SearchedPerEntryMax = 300;

    private readonly Queue<BatchReference> _requested = new();

    [Theory]
    [InlineData(DisseminationMode.Parallel)]
    [InlineData(DisseminationMode.Leader)]
    public void A_follower_pulls_a_long_backlog_with_bounded_work_for_each_entry(DisseminationMode dissemination)
    {
        Member follower = FollowerWithBacklog(dissemination);
        follower.Pass(Duration.FromMilliseconds(50));

        while (_requested.TryDequeue(out BatchReference? reference))
            Deliver(follower, new SendBody(Given.V2, Given.Body(reference)));

        Assert.Equal(Backlog, follower.AppliedOf(Given.B1));
        Assert.InRange(follower.Searched, Backlog, SearchedPerEntryMax * Backlog);
    }

    [Fact]
    public void A_follower_takes_in_late_pushes_with_bounded_work_for_each_entry()
    {
        Member follower = FollowerWithBacklog(DisseminationMode.Parallel);

        for (int sequence = 1; sequence <= Backlog; sequence++)
            Deliver(follower, new PushedBody(Given.Body(Batch(sequence))));

        Assert.Empty(_requested);
        Assert.Equal(Backlog, follower.AppliedOf(Given.B1));
        Assert.InRange(follower.Searched, Backlog, SearchedPerEntryMax * Backlog);
    }

    [Fact]
    public void The_timer_requests_a_body_although_a_long_search_has_just_ended()
    {
        Member follower = FollowerWithBacklog(DisseminationMode.Parallel);
        follower.Receive(Given.B1, new SkippedBody(Batch(7).Id));

        follower.Pass(Duration.FromMilliseconds(25));

        Assert.Equal([Batch(7).Id], _requested.Select(reference => reference.Id));
    }

    [Fact]
    public void A_leader_takes_in_late_pushes_with_bounded_work_for_each_reference()
    {
        const int references = 4_000;
        Member leader = Start(Given.Settings(Given.V1, Given.V1));
        leader.Pass(Duration.FromMilliseconds(300));
        Settle(leader);
        leader.Receive(Given.B1, new Proposed([.. Enumerable.Range(1, references).Select(sequence => Batch(sequence))], null));

        for (int sequence = 1; sequence <= references; sequence++)
            Deliver(leader, new PushedBody(Given.Body(Batch(sequence))));

        Assert.Equal(references, leader.AppliedOf(Given.B1));
        Assert.InRange(leader.Searched, references, SearchedPerEntryMax * references);
    }

    private static BatchReference Batch(long sequence) => Given.Reference(Given.B1, sequence, bytes: 100);

    private static void Deliver(Member member, object message)
    {
        member.Receive(Given.B1, message);
        Settle(member);
    }

    private static void Settle(Member member)
    {
        while (member.DueCount > 0)
            member.Answer(0);
    }

    private Member Start(OrderingSettings settings) =>
        new(settings with { Window = new ByteCount(10_000_000), BodyBudget = new ByteCount(20_000_000) }, (_, message) =>
        {
            foreach (BatchReference reference in (message as PullBodies)?.References ?? [])
                _requested.Enqueue(reference);
        });

    /// <summary>Returns a follower that has received appends of committed entries, but none of their bodies.</summary>
    private Member FollowerWithBacklog(DisseminationMode dissemination)
    {
        OrderingSettings settings = Given.Settings(Given.V2, Given.V1, Given.V2, Given.V3);
        Member follower = Start(settings with { Dissemination = dissemination, MaxParkedAppends = Backlog / AppendEntries });
        var term = new Term(1);
        for (int before = 0; before < Backlog; before += AppendEntries)
        {
            LogEntry[] entries = [.. Enumerable.Range(before + 1, AppendEntries).Select(index => Given.Entry(1, index, Batch(index)))];
            follower.Receive(Given.V1, new AppendRequest(
                Given.V1, Given.V2, term, new LogIndex(before), before == 0 ? Term.Zero : term, EntrySlice.Of(entries),
                Commit: new LogIndex(Backlog)));
        }
        return follower;
    }
}
