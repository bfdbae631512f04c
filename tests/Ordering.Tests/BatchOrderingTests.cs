using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Tests.Harness;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Ordering.Tests;

/// <summary>Whole clusters on random schedules. After every step, each log must hold only entries whose bodies are durable, and the batches
/// of each origin without gaps. No credit may precede the applied batch, and memory must stay within its limits. In the end, everything
/// must be applied everywhere.</summary>
public sealed class BatchOrderingTests
{
    private static readonly Gen<(int What, int Choice)[]> Schedules = Gen.Select(Gen.Int[0, 99], Gen.Int[0, 9999]).Array[100, 600];

    [Fact]
    [Trait("Category", "property")]
    public void With_bodies_from_their_origins_every_schedule_keeps_the_rules_and_applies_everything() =>
        Schedules.Sample(schedule => Run(schedule, DisseminationMode.Parallel, maxInFlight: 0), iter: 200);

    [Fact]
    [Trait("Category", "property")]
    public void With_bodies_that_wait_for_their_entries_every_schedule_keeps_the_rules_and_applies_everything() =>
        Schedules.Sample(schedule => Run(schedule, DisseminationMode.Parallel, maxInFlight: 0, defers: true), iter: 200);

    [Fact]
    [Trait("Category", "property")]
    public void With_bodies_from_the_leader_every_schedule_keeps_the_rules_and_applies_everything() =>
        Schedules.Sample(schedule => Run(schedule, DisseminationMode.Leader, maxInFlight: 0), iter: 200);

    [Fact]
    [Trait("Category", "property")]
    public void With_a_limit_on_transactions_in_flight_every_schedule_keeps_the_rules_and_applies_everything() =>
        Schedules.Sample(schedule => Run(schedule, DisseminationMode.Parallel, maxInFlight: 30), iter: 200);

    [Fact]
    public void Bodies_from_the_leader_leave_the_log_in_memory_once_they_are_applied()
    {
        var cluster = new Cluster(DisseminationMode.Leader, maxInFlight: 0);
        for (int batch = 0; batch < 40; batch++)
        {
            cluster.Step(what: 85, choice: batch);
            cluster.Complete();
        }
        Assert.InRange(cluster.CarriedMax, 0, 2);
    }

    [Fact]
    public void A_body_that_comes_after_a_snapshot_of_its_batch_leaves_memory()
    {
        var member = new Member(Given.Settings(Given.V2, Given.V1, Given.V2, Given.V3), (_, _) => { });
        member.SkipTo(new LogIndex(9), Given.Reference(Given.B1, 5).Id);

        member.Receive(Given.B1, new PushedBody(Given.Body(Given.Reference(Given.B1, 4))));
        while (member.DueCount > 0)
            member.Answer(0);
        member.Pass(Duration.FromSeconds(31));

        Assert.Equal(0, member.Memory.Held);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_batches_of_a_snapshot_or_a_checkpoint_are_credited(bool isSnapshot)
    {
        List<object> sent = [];
        var member = new Member(Given.Settings(Given.V2, Given.V1, Given.V2, Given.V3), (_, message) => sent.Add(message));
        BatchId last = Given.Reference(Given.B1, 5).Id;

        if (isSnapshot)
            member.SkipTo(new LogIndex(9), last);
        else
            member.StartFrom(new LogIndex(9), last);

        Assert.Equal([last], sent.OfType<CreditOrigin>().Select(credit => credit.Last));
    }

    [Theory]
    [InlineData(5, 1)]
    [InlineData(6, 0)]
    public void The_proposal_of_an_applied_batch_is_answered_with_its_credit(long sequence, int credits)
    {
        List<object> sent = [];
        var member = new Member(Given.Settings(Given.V2, Given.V1, Given.V2, Given.V3), (_, message) => sent.Add(message));
        member.SkipTo(new LogIndex(9), Given.Reference(Given.B1, 5).Id);
        sent.Clear();

        member.Receive(Given.B1, new ForwardProposal(Given.V2, [Given.Reference(Given.B1, sequence)]));

        Assert.Equal(credits, sent.OfType<CreditOrigin>().Count());
    }

    private static void Run((int What, int Choice)[] schedule, DisseminationMode dissemination, int maxInFlight, bool defers = false)
    {
        var cluster = new Cluster(dissemination, maxInFlight, defers);
        foreach ((int what, int choice) in schedule)
            cluster.Step(what, choice);
        cluster.Complete();
    }
}
