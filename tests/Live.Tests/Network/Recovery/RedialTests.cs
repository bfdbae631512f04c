using Aurigraph.Live.Network;

namespace Aurigraph.Live.Tests.Network.Recovery;

public sealed class RedialTests
{
    [Fact]
    public async Task A_lane_ends_its_pause_when_the_peer_calls()
    {
        await using var pair = new Pair(o => o with { BackOffMin = TimeSpan.FromHours(1), BackOffMax = TimeSpan.FromHours(1) });
        using var refusing = new ClosedPort();
        pair.NetworkA.SetAddress(Pair.B, refusing.Address);
        pair.NetworkA.Connect(Pair.B);
        await Wait.UntilAsync(() => pair.Events.Count(e => e is PeerRefused) == 2, "both lanes are refused");
        pair.NetworkA.SetAddress(Pair.B, pair.NetworkB.EndPoint);
        pair.NetworkB.Connect(Pair.A);
        await pair.ConnectedAsync();
        pair.Send(1);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "a message arrives");
    }
}
