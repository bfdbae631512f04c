using Aurigraph.Node.Readiness;
using Aurigraph.Node.Wire;

namespace Aurigraph.Node.Tests.Readiness;

public sealed class ReadinessRulesTests
{
    private static readonly ReadinessLimits Usual = ReadinessLimits.Of(new ConsensusSettings(), Duration.Zero, slowdown: 1);

    private ReadinessRules _rules = new(Usual, admits: true, followsLog: true, At(0));

    [Fact]
    public void A_node_serves_nothing_until_a_leader_has_answered()
    {
        Standing standing = Judge(applied: 7, at: 1);

        Assert.True(standing.IsCutOff);
        Assert.Equal("no leader with a quorum has answered since the node started", standing.NotReady);
        Assert.Equal(standing.NotReady, standing.Outdated);
    }

    [Fact]
    public void After_a_start_a_node_gets_no_time_to_apply_what_was_committed_before()
    {
        Report(commit: 9, at: 1, anotherServes: false);

        const string Lag = "entry 9 is committed, but entry 8 is the last one applied";
        Assert.Equal(new Standing(Lag, Lag, IsCutOff: false), Judge(applied: 8, at: 1));
        Assert.Equal(default, Judge(applied: 9, at: 1));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(5)]
    public void An_answer_to_a_question_of_another_start_counts_for_nothing(double askedAt)
    {
        _rules.OnReport(new CommitReport(At(askedAt), LogIndex.Zero, anotherServes: true), At(0.1));

        Assert.True(Judge(applied: 0, at: 0.1).IsCutOff);
    }

    [Fact]
    public void An_answer_that_waited_while_the_node_was_frozen_does_not_make_it_ready()
    {
        _rules.OnReport(new CommitReport(At(1), LogIndex.Zero, anotherServes: true), At(30));

        Assert.True(Judge(applied: 0, at: 30).IsCutOff);
    }

    [Fact]
    public void An_idle_node_stays_ready_while_the_leader_answers()
    {
        for (double at = 1; at < 60; at += 0.5)
        {
            Report(commit: 3, at);
            Assert.Equal(default, Judge(applied: 3, at + 0.4));
        }
    }

    [Theory]
    [InlineData(0.24, 1, 3)]
    [InlineData(4, 1, 8)]
    [InlineData(2.4, 10, 30)]
    public void A_node_outlasts_an_election_and_is_cut_off_after_a_longer_silence(double electionMax, double slowdown, double silence)
    {
        var consensus = new ConsensusSettings { ElectionTimeoutMax = Duration.FromSeconds(electionMax) };
        _rules = new ReadinessRules(ReadinessLimits.Of(consensus, Duration.Zero, slowdown), admits: true, followsLog: true, At(0));
        Report(commit: 3, at: 1);

        Assert.Equal(default, Judge(applied: 3, at: 0.9 + silence));
        Assert.True(Judge(applied: 3, at: 1 + silence).IsCutOff);
    }

    [Fact]
    public void A_node_that_was_cut_off_is_ready_again_once_it_has_what_it_missed()
    {
        Report(commit: 3, at: 1);
        Assert.Equal(default, Judge(applied: 3, at: 1));

        Report(commit: 50, at: 20, anotherServes: false);

        Assert.NotNull(Judge(applied: 49, at: 20).NotReady);
        Assert.Equal(default, Judge(applied: 50, at: 20.1));
    }

    [Fact]
    public void A_node_that_is_half_a_second_behind_a_busy_leader_serves_everything() =>
        Assert.Equal(default, Follow(applied: step => 100 * Math.Max(0, step - 1), anotherServes: true));

    [Theory]
    [InlineData(true, 90, true, false)]
    [InlineData(true, 90, false, true)]
    [InlineData(true, 0, false, false)]
    [InlineData(false, 90, false, false)]
    public void A_node_that_falls_behind_shows_no_balances_and_keeps_clients_only_if_it_progresses_and_nobody_else_keeps_up(
        bool admits, int appliedOfHundred, bool anotherServes, bool isReady)
    {
        _rules = new ReadinessRules(Usual, admits, followsLog: true, At(0));

        Standing standing = Follow(step => appliedOfHundred * step, anotherServes);

        Assert.NotNull(standing.Outdated);
        Assert.Equal(isReady, standing.NotReady is null);
    }

    [Fact]
    public void A_node_that_does_not_follow_the_log_is_never_behind()
    {
        _rules = new ReadinessRules(Usual, admits: true, followsLog: false, At(0));

        Assert.Equal(default, Follow(applied: _ => 0, anotherServes: true));
    }

    private static VirtualTime At(double seconds) => VirtualTime.Zero + Duration.FromSeconds(1_000 + seconds);

    /// <summary>The leader commits 100 entries in each of 120 steps of half a second. Returns the last standing.</summary>
    private Standing Follow(Func<int, long> applied, bool anotherServes)
    {
        Standing standing = default;
        for (int step = 0; step < 120; step++)
        {
            Report(commit: 100 * step, at: step / 2.0, anotherServes);
            standing = Judge(applied(step), at: step / 2.0);
        }
        return standing;
    }

    private void Report(long commit, double at, bool anotherServes = true) =>
        _rules.OnReport(new CommitReport(At(at), new LogIndex(commit), anotherServes), At(at));

    private Standing Judge(long applied, double at) => _rules.Judge(new LogIndex(applied), new LogIndex(applied), At(at));
}
