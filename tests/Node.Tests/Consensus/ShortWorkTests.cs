using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Consensus;

/// <summary>Work that a validator does in its message handlers, because it is too short for a job.</summary>
public sealed class ShortWorkTests
{
    [Fact]
    public void Batches_have_the_same_effect_in_groups_as_in_jobs()
    {
        using NodeBench jobs = AfterTenBatches(shortItems: 0);
        using NodeBench groups = AfterTenBatches(shortItems: 6);
        Assert.Equal(10, groups.Probe.AppliedEntries.Count);
        Assert.Equal(jobs.Probe.AppliedEntries.Select(a => a.Hash), groups.Probe.AppliedEntries.Select(a => a.Hash));
        Assert.Equal(jobs.Probe.All<BalancesChanged>(), groups.Probe.All<BalancesChanged>());
        Assert.Equal(0, groups.Memory.Held(MemoryAccount.Bodies));
    }

    [Fact]
    public void A_job_ends_each_group_so_that_other_messages_get_their_turn()
    {
        using NodeBench node = AfterTenBatches(shortItems: 6);
        Assert.Equal([3, 3, 2], node.Compute.Charged.Where(j => j.Kind == ComputeKind.Apply).Select(j => j.Bodies));
        Assert.Equal(2, node.Compute.Jobs.Count);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(6)]
    public void A_body_that_does_not_match_its_digest_is_dropped(int shortItems)
    {
        using NodeBench node = Follower(shortItems);
        node.Receive(Given.B1, new BodyPush(new BatchBody(Given.RealBody(1, 1).Reference, Given.RealBody(1, 2).Payload), pulled: false));
        Assert.Equal(0, node.Memory.Held(MemoryAccount.Bodies));
    }

    private static NodeBench Follower(int shortItems) =>
        new(Given.Node(Given.V2) with { Accounts = new AccountSettings(3, 1_000) }) { Compute = { ShortItems = shortItems } };

    // Each batch repeats one transfer of the batch before it.
    private static NodeBench AfterTenBatches(int shortItems)
    {
        NodeBench node = Follower(shortItems);
        BatchBody[] bodies = [.. Enumerable.Range(1, 10).Select(n => Given.RealBody(n, (ulong)n, (ulong)n + 1))];
        foreach (BatchBody body in bodies)
            node.Receive(Given.B1, new BodyPush(body, pulled: false));
        node.Append(0, 0, [.. bodies.Select((body, i) => Given.Entry(1, i + 1, body.Reference))]);
        node.Beat(commit: 10);
        return node;
    }
}
