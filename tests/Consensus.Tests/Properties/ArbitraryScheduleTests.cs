using Aurigraph.Conformance.Schedules;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Tests.Harness;
using Aurigraph.Units;
using CsCheck;
using Xunit.Abstractions;

namespace Aurigraph.Consensus.Tests.Properties;

/// <summary>Runs random schedules. The harness checks the safety properties after every step; once faults end, the members must agree and
/// make progress. A failure prints the number of its case and how to replay it.</summary>
public sealed class ArbitraryScheduleTests(ITestOutputHelper output)
{
    private sealed record Case(
        int Voters, int Learners, QuorumRule Rule, bool PreVote, bool CheckQuorum, int Inflight, bool Storm, int Spares, int Steps, ulong Seed)
    {
        public override string ToString() =>
            $"{Voters} voters, {Learners} learners, {Rule}, pre-vote {PreVote}, check-quorum {CheckQuorum}, " +
                $"{Inflight} in flight, storm {Storm}, {Spares} spares, {Steps} steps, seed {Seed}";
    }

    private static readonly Gen<Case> Cases = Gen.Select(
        Gen.Int[3, 7], Gen.Int[0, 1], Gen.Enum<QuorumRule>(), Gen.Bool, Gen.Bool, Gen.Int[1, 4], Gen.Bool, Gen.Int[0, 2],
        Gen.Select(Gen.Int[20, 1200], Gen.ULong, (steps, seed) => (Steps: steps, Seed: seed)),
        (voters, learners, rule, preVote, checkQuorum, inflight, storm, spares, events) =>
            new Case(voters, learners, rule, preVote && !storm, checkQuorum && !storm, inflight, storm, spares, events.Steps, events.Seed));

    [Fact]
    [Trait("Category", "property")]
    public void Safety_holds_under_arbitrary_schedules_and_progress_resumes_when_they_end()
    {
        long runs = 0, elections = 0, committed = 0, truncations = 0, restores = 0, answers = 0, changes = 0;
        Cases.Sample(
            tried =>
            {
                SafetyChecker checker = Run(tried);
                Interlocked.Increment(ref runs);
                Interlocked.Add(ref elections, checker.Elections);
                Interlocked.Add(ref committed, checker.Committed);
                Interlocked.Add(ref truncations, checker.Truncations);
                Interlocked.Add(ref restores, checker.Restores);
                Interlocked.Add(ref answers, checker.Answers);
                Interlocked.Add(ref changes, checker.Changes);
            },
            iter: 2_000,
            print: tried => tried.ToString());
        output.WriteLine(
            $"{runs} schedules: {elections} elections, {committed} entries committed, {truncations} truncations, " +
                $"{restores} snapshots restored, {changes} membership changes, {answers} reads");
        Assert.True(elections > 2 * runs, "Schedules reach several elections.");
        Assert.True(committed > 4 * runs, "Schedules commit entries.");
        Assert.True(truncations > runs / 10, "Schedules make logs conflict.");
        Assert.True(restores > runs / 10, "Schedules need snapshots.");
        Assert.True(changes > runs / 2, "Schedules change members.");
        Assert.True(answers > runs / 2, "Schedules answer reads.");
    }

    private static SafetyChecker Run(Case tried)
    {
        var cluster = new Cluster(tried.Voters, tried.Learners, tried.Rule, options => options with
        {
            PreVote = tried.PreVote,
            CheckQuorum = tried.CheckQuorum,
            MaxInflightAppends = tried.Inflight,
            MaxInflightBytes = 500,
            MaxAppendBytes = 300,
            MaxAppendEntries = tried.Inflight,
            MaxUncommittedBytes = 5000,
            EagerCommitUpdates = tried.Steps % 2 == 0,
            PromotionLag = tried.Steps % 3 == 0 ? null : 3,
            StepDownOnRemoval = tried.Steps % 5 != 0,
        }, spares: tried.Spares);
        CoreSchedule schedule = ScheduledCluster.Of(cluster, tried.Seed, tried.Storm);
        for (int step = 0; step < tried.Steps; step++)
            schedule.Step();
        EndFaults(cluster, schedule);
        return cluster.Checker;
    }

    private static void EndFaults(Cluster cluster, CoreSchedule schedule)
    {
        cluster.Heal();
        cluster.AcceptAll();
        schedule.EndFaults();
        int wanted = cluster.Checker.Committed + 1;
        for (int rounds = 0; rounds < 600; rounds++)
        {
            Assert.True(schedule.Settle(stepsMax: 100_000), "The members keep sending without time passing.");
            if (cluster.Leader is { } leader)
            {
                if (cluster.Checker.Committed < wanted)
                    cluster.Propose(leader.Id.Number, new TestPayload(-1));
                else if (AgreeOn(cluster, leader))
                    return;
                SwitchOffWhoIsNoMember(cluster, leader.Core);
            }

            cluster.AdvanceAll(Duration.FromMilliseconds(7));
        }

        Assert.Fail(
            $"No agreement within 4.2 s after faults end: {string.Join("; ", cluster.Machines.Where(m => m.IsUp).Select(m => m.Core))}.");
    }

    private static bool AgreeOn(Cluster cluster, Machine leader)
    {
        int committed = cluster.Checker.Committed;
        return leader.Core.Configuration.Members.Select(node => cluster.Machine(node.Number))
            .All(m => m.Core.CommitIndex.Value == committed && m.AppliedEntries.Count == committed);
    }

    /// <summary>Disables removed members that would otherwise keep campaigning, as an operator would.</summary>
    private static void SwitchOffWhoIsNoMember(Cluster cluster, HyperRaft leader)
    {
        if (leader.AppliedIndex < leader.CommitIndex || leader.CommitIndex < leader.LastIndex)
            return;
        foreach (Machine? machine in cluster.Machines.Where(m => m.IsUp && !leader.Configuration.Contains(m.Id)))
            cluster.Crash(machine.Id.Number);
    }
}
