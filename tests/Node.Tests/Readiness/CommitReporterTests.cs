using Aurigraph.Node.Readiness;
using Aurigraph.Node.Wire;

namespace Aurigraph.Node.Tests.Readiness;

public sealed class CommitReporterTests
{
    private static readonly NodeId Self = NodeId.Validator(1);
    private static readonly Term Led = new(4);
    private static readonly NodePosition Leading = new(Led, Self, new LogIndex(9), Led, new LogIndex(8), Obstacle: null);

    [Fact]
    public void The_only_validator_answers_with_its_commit_index()
    {
        CommitReport report = Ask(Reporter(validators: 1), Leading, at: 2)!;

        Assert.Equal((At(2), new LogIndex(9)), (report.AskedAt, report.Commit));
    }

    [Fact]
    public void A_follower_does_not_answer() => Assert.Null(Ask(Reporter(1), Leading with { Leader = NodeId.Validator(2) }, at: 0));

    [Fact]
    public void A_new_leader_does_not_answer_before_it_has_committed_in_its_term() =>
        Assert.Null(Ask(Reporter(1), Leading with { CommitTerm = new Term(3) }, at: 0));

    [Theory]
    [InlineData(3, 4, 0.9, true)]
    [InlineData(3, 4, 1, false)]
    [InlineData(3, 5, 0, false)]
    [InlineData(5, 4, 0, false)]
    public void A_leader_answers_only_while_a_quorum_speaks_in_its_term(int validators, int term, double silence, bool answers)
    {
        CommitReporter reporter = Reporter(validators);
        reporter.OnHeard(NodeId.Validator(2), new Term(term), At(0));
        reporter.OnHeard(NodeId.Validator(9), Led, At(0));

        Assert.Equal(answers, Ask(reporter, Leading, at: silence) is not null);
    }

    [Fact]
    public void A_node_hears_whether_another_one_has_lately_said_that_it_serves_clients()
    {
        CommitReporter reporter = Reporter(1);
        Assert.False(Ask(reporter, Leading, at: 0, business: 2, serves: true)!.AnotherServes);
        Assert.True(Ask(reporter, Leading, at: 1)!.AnotherServes);
        Assert.False(Ask(reporter, Leading, at: 2)!.AnotherServes);

        Ask(reporter, Leading, at: 3, business: 2, serves: true);
        Ask(reporter, Leading, at: 3.5, business: 2, serves: false);
        Assert.False(Ask(reporter, Leading, at: 3.5)!.AnotherServes);
    }

    private static VirtualTime At(double seconds) => VirtualTime.Zero + Duration.FromSeconds(seconds);

    private static CommitReporter Reporter(int validators) => new(
        Self, ReadinessLimits.Of(new ConsensusSettings(), Duration.Zero, slowdown: 1),
        () => new MemberConfiguration([.. Enumerable.Range(1, validators).Select(NodeId.Validator)], [], QuorumRule.Majority));

    private static CommitReport? Ask(CommitReporter reporter, NodePosition position, double at, int business = 1, bool serves = false) =>
        reporter.Answer(NodeId.Business(business), new CommitQuery(At(at), serves), position, At(at));
}
