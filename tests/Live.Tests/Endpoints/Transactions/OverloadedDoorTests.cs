using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Time;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Tests.Endpoints.Transactions;

public sealed class OverloadedDoorTests : INodeProbe, ITransactionVerifier
{
    private int _rejected;
    private int _verified;

    [Fact]
    public void A_transaction_without_room_is_not_verified_and_displaces_no_status()
    {
        var gate = new AdmissionGate(NodeId.Business(1), 1, Duration.FromSeconds(1_000), this);
        var entrance = new NodeEntrance(NodeId.Business(1), gate, _ => { }, () => true, MonotonicClock.Instance);
        var door = new SingleSubmissions(entrance, new StatusTable(1, 1, TimeProvider.System), this, (_, _) => { });
        (byte[] first, byte[] second) = (new byte[64], new byte[65]);
        string id = door.Submit(first, default).Id!;

        Assert.Equal("overloaded", door.Submit(second, default).Rejection);
        Assert.Equal(id, door.Submit(first, default).Id);
        Assert.Equal(("PENDING", 1, 1), (door.Statuses.Find(id)?.Status, _verified, _rejected));
    }

    [Fact]
    public void A_few_rejections_leave_at_once_and_a_flood_waits_for_a_bounded_time()
    {
        var clock = new ManualClock();
        var pace = new RejectionPace(clock);
        TimeSpan[] waits = [.. Enumerable.Range(0, 1_000).Select(_ => pace.NextWait())];

        Assert.Equal((TimeSpan.Zero, RejectionPace.Interval, RejectionPace.WaitMax), (waits[199], waits[200], waits.Max()));
        clock.Advance(2 * RejectionPace.WaitMax);
        Assert.Equal(TimeSpan.Zero, pace.NextWait());
    }

    void INodeProbe.On(NodeEvent nodeEvent) => _rejected += ((Rejected)nodeEvent).Transactions;

    bool ITransactionVerifier.Verify(ReadOnlyMemory<byte> transaction) => ++_verified > 0;
}
