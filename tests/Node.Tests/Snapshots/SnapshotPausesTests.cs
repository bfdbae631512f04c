using Aurigraph.Node.Snapshots;
using Aurigraph.Node.Tests.Harness;

namespace Aurigraph.Node.Tests.Snapshots;

public sealed class SnapshotPausesTests
{
    private static readonly LogIndex Snapshot = new(7);

    private readonly SnapshotPauses _pauses = new(slowdown: 1);
    private VirtualTime _now;

    [Fact]
    public void The_pause_doubles_with_each_refusal_up_to_a_limit() =>
        Assert.Equal([250, 500, 1_000, 2_000, 4_000, 8_000, 8_000], Enumerable.Range(0, 7).Select(_ => PauseAfterRefusalMs()).ToList());

    [Fact]
    public void A_confirmed_snapshot_ends_the_pause_and_its_growth()
    {
        _pauses.OnDelivered(Given.V2, Snapshot, _now);
        Assert.True(_pauses.TryHold(Given.V2, _now));

        Assert.Equal([Given.V2], _pauses.Release(_ => Snapshot, _now));

        Assert.False(_pauses.TryHold(Given.V2, _now));
        Assert.Equal(250, PauseAfterRefusalMs());
    }

    [Fact]
    public void One_refusal_delays_no_other_node()
    {
        _pauses.OnDelivered(Given.V2, Snapshot, _now);
        Assert.False(_pauses.TryHold(Given.V3, _now));
    }

    private int PauseAfterRefusalMs()
    {
        _pauses.OnDelivered(Given.V2, Snapshot, _now);
        Assert.True(_pauses.TryHold(Given.V2, _now));
        int waitedMs = 0;
        for (; waitedMs < 60_000 && _pauses.Release(_ => LogIndex.Zero, _now).Count == 0; waitedMs += 50)
            _now += Duration.FromMilliseconds(50);
        Assert.False(_pauses.TryHold(Given.V2, _now));
        return waitedMs;
    }
}
