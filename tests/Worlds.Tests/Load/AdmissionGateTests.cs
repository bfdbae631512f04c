using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Worlds.Tests.Load;

public sealed class AdmissionGateTests : INodeProbe
{
    private readonly List<NodeEvent> _events = [];

    [Fact]
    public void A_submission_that_exceeds_the_limit_is_admitted_only_up_to_it()
    {
        var gate = new AdmissionGate(NodeId.Business(1), 2, Duration.FromSeconds(1_000), this);
        var submission = new TransactionGroup([1, 2, 3, 4, 5], "aabbccddee"u8.ToArray(), submitter: this);

        TransactionGroup admitted = gate.Admit(submission, VirtualTime.Zero)!;

        Assert.Equal([1L, 2L], admitted.Scheduled.ToArray());
        Assert.Equal("aabb"u8.ToArray(), admitted.Content.ToArray());
        Assert.Same(this, admitted.Submitter);
        Assert.Null(gate.Admit(submission, VirtualTime.Zero));
        Assert.Equal([3, 5], _events.Cast<Rejected>().Select(r => r.Transactions));
    }

    [Fact]
    public void A_grant_leaves_room_for_what_was_promised_and_rejects_the_rest()
    {
        var gate = new AdmissionGate(NodeId.Business(1), 100, Duration.FromSeconds(1_000), this) { MempoolCapacity = 10 };
        gate.Admit(new TransactionGroup([1, 2, 3]), VirtualTime.Zero);

        Assert.Equal(2, gate.Grant(6, promised: 5, VirtualTime.Zero));
        Assert.Equal(0, gate.Grant(1, promised: 20, VirtualTime.Zero));
        Assert.Equal(7, gate.Room);
        Assert.Equal([4, 1], _events.Cast<Rejected>().Select(r => r.Transactions));
    }

    void INodeProbe.On(NodeEvent nodeEvent) => _events.Add(nodeEvent);
}
