using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Tests.Harness;
using Aurigraph.Units;
using static Aurigraph.Consensus.Tests.Harness.SingleCore;

namespace Aurigraph.Consensus.Tests.Durability;

public sealed class DiskStallTests
{
    private static readonly Duration Timeout = Duration.FromMilliseconds(400);
    private static readonly Duration Moment = Duration.FromMilliseconds(1);

    [Fact]
    public void A_leader_whose_disk_stalls_steps_down()
    {
        SingleCore leader = Leader(Timeout);
        leader.Propose(1);
        leader.Advance(Timeout - Moment);
        Assert.Equal(RaftRole.Leader, leader.Core.Role);
        leader.Advance(Moment);
        Assert.Equal((RaftRole.Follower, ProposeOutcome.NotLeader), (leader.Core.Role, leader.Propose(2).Outcome));
    }

    [Fact]
    public void Every_completed_write_restarts_the_stall_timeout()
    {
        SingleCore leader = Leader(Timeout);
        leader.Propose(1);
        leader.Propose(2);
        leader.Advance(Timeout - Moment);
        leader.Persist();
        leader.Advance(Timeout - Moment);
        Assert.Equal(RaftRole.Leader, leader.Core.Role);
        leader.Advance(Moment);
        Assert.Equal(RaftRole.Follower, leader.Core.Role);
    }

    [Fact]
    public void The_stall_timeout_runs_only_while_a_write_is_in_progress()
    {
        SingleCore leader = Leader(Timeout);
        leader.Advance(Timeout * 3);
        leader.Propose(1);
        leader.Advance(Timeout - Moment);
        Assert.Equal(RaftRole.Leader, leader.Core.Role);
    }

    [Fact]
    public void Other_writes_of_the_member_show_a_stall_as_well()
    {
        SingleCore leader = Leader(Timeout);
        leader.Core.OtherWritesInProgress(1);
        leader.Advance(Timeout - Moment);
        leader.Core.OtherWritesInProgress(2);
        Assert.Equal(RaftRole.Leader, leader.Core.Role);
        leader.Advance(Moment);
        Assert.Equal(RaftRole.Follower, leader.Core.Role);
    }

    [Fact]
    public void Without_a_stall_timeout_a_leader_waits_for_ever()
    {
        SingleCore leader = Leader(timeout: null);
        leader.Propose(1);
        leader.Advance(Timeout * 1000);
        Assert.Equal(RaftRole.Leader, leader.Core.Role);
    }

    [Fact]
    public void The_other_members_elect_a_new_leader_and_continue()
    {
        var cluster = new Cluster(voters: 3, configure: o => o with { DiskStallTimeout = Timeout });
        cluster.Elect(1);
        cluster.StalledDisks.Add(1);
        cluster.Propose(1, new TestPayload(1));
        cluster.Settle();
        cluster.Live(Timeout + (Cluster.ElectionTimeoutMin * 6));
        Assert.NotEqual(N(1), cluster.Leader!.Id);
        cluster.Propose(cluster.Leader.Id.Number, new TestPayload(2));
        cluster.Settle();
        Assert.Equal([1, 2], cluster.Leader.AppliedNumbers);
    }

    [Fact]
    public void A_leader_stays_while_the_disks_of_the_others_are_as_slow_as_its_own()
    {
        var cluster = new Cluster(voters: 3, configure: o => o with { DiskStallTimeout = Timeout });
        cluster.Elect(1);
        Term term = cluster[1].Term;
        cluster.StalledDisks.UnionWith([1, 2, 3]);
        cluster.Propose(1, new TestPayload(1));
        cluster.Live(Timeout * 5);
        cluster.StalledDisks.Remove(2);
        cluster.Live(Timeout * 5);
        Assert.Equal((RaftRole.Leader, term), (cluster[1].Role, cluster[1].Term));

        cluster.StalledDisks.Remove(3);
        cluster.Live(Cluster.ElectionTimeoutMin * 6);
        Assert.NotEqual(N(1), cluster.Leader!.Id);
    }

    [Fact]
    public void A_leader_without_followers_waits_for_its_disk()
    {
        var cluster = new Cluster(voters: 1, configure: o => o with { DiskStallTimeout = Timeout });
        cluster.Elect(1);
        cluster.StalledDisks.Add(1);
        cluster.Propose(1, new TestPayload(1));
        cluster.Live(Timeout * 5);
        Assert.Equal(RaftRole.Leader, cluster[1].Role);
    }

    private static SingleCore Leader(Duration? timeout)
    {
        SingleCore leader = new SingleCore(configure: o => o with { CheckQuorum = false, DiskStallTimeout = timeout }).Elected();
        leader.Confirm(2, 1);
        return leader;
    }
}
