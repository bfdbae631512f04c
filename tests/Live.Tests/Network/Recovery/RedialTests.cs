using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Tests.Network.Recovery;

public sealed class RedialTests
{
    [Fact]
    public async Task A_lane_ends_its_pause_when_the_peer_calls()
    {
        await using var pair = new Pair(o => o with { BackOffMin = TimeSpan.FromHours(1), BackOffMax = TimeSpan.FromHours(1) });
        await pair.ConnectedAsync();
        await pair.RestartBAsync();
        await Wait.UntilAsync(() => !pair.NetworkA.IsConnected(Pair.B, TrafficClass.Control), "the lane is down");
        pair.NetworkB.Connect(Pair.A);
        await pair.ConnectedAsync();
        pair.Send(1);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "a message arrives");
    }
}
