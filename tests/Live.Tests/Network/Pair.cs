using Aurigraph.Live.Network;
using Aurigraph.Live.Threads;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

/// <summary>Two connected nodes on loopback. The first reads its sockets on the thread pool, the second on a loop.</summary>
internal sealed class Pair : IAsyncDisposable
{
    public static readonly NodeId A = NodeId.Validator(1);
    public static readonly NodeId B = NodeId.Validator(2);
    private readonly EventLoop _loop = new("B");
    private readonly Lock _gate = new();
    private readonly List<NetworkEvent> _events = [];

    public Pair(Func<SocketNetworkOptions, SocketNetworkOptions>? change = null,
        Func<SocketNetworkOptions, SocketNetworkOptions>? changeB = null, IClientArrivals? clients = null)
    {
        OptionsA = (change ?? (o => o))(Options(A));
        OptionsB = (changeB ?? change ?? (o => o))(Options(B)) with { Loop = _loop };
        NetworkA = new SocketNetwork(OptionsA, InboxA, clients, Log);
        NetworkB = new SocketNetwork(OptionsB, InboxB, clients, Log);
        NetworkA.Start();
        NetworkB.Start();
        NetworkA.SetAddress(B, NetworkB.EndPoint);
        NetworkB.SetAddress(A, NetworkA.EndPoint);
    }

    public SocketNetworkOptions OptionsA { get; }

    public SocketNetworkOptions OptionsB { get; }

    public SocketNetwork NetworkA { get; }

    public SocketNetwork NetworkB { get; private set; }

    public Inbox InboxA { get; } = new();

    public Inbox InboxB { get; } = new();

    public NetworkEvent[] Events
    {
        get
        {
            lock (_gate)
                return [.. _events];
        }
    }

    public static SocketNetworkOptions Options(NodeId self) => new()
    {
        Self = self,
        Cluster = "test",
        ScenarioDigest = new byte[32],
        Incarnation = 1,
        HandshakeTimeout = Stuck.After,
        ElectionTimeout = Stuck.After,
        BackOffMin = TimeSpan.FromMilliseconds(5),
        BackOffMax = TimeSpan.FromMilliseconds(50),
    };

    public SendResult Send(long number, TrafficClass trafficClass = TrafficClass.Control, int body = 0) =>
        NetworkA.Send(B, Inbox.Message(number, body), trafficClass);

    /// <summary>Waits until both sides have finished the handshakes of both lanes from the first node to the second.</summary>
    public Task ConnectedAsync()
    {
        NetworkA.Connect(B);
        return Wait.UntilAsync(
            () => NetworkA.IsConnected(B, TrafficClass.Control) && NetworkA.IsConnected(B, TrafficClass.Bulk)
                && NetworkB.Counts.KnownConnections == 2,
            "the lanes are up");
    }

    /// <summary>Restarts the second node at the same address. Its port must be a reserved one, or another socket may take it.</summary>
    public async Task RestartBAsync()
    {
        int port = NetworkB.EndPoint.Port;
        await NetworkB.DisposeAsync();
        NetworkB = new SocketNetwork(
            OptionsB with { Listen = new(System.Net.IPAddress.Loopback, port), Incarnation = OptionsB.Incarnation + 1 }, InboxB, null, Log);
        NetworkB.SetAddress(A, NetworkA.EndPoint);
        NetworkB.Start();
    }

    public async ValueTask DisposeAsync()
    {
        await NetworkA.DisposeAsync();
        await NetworkB.DisposeAsync();
        _loop.Stop();
        Assert.DoesNotContain(Events, e => e is NetworkFailed);
    }

    public void Log(NetworkEvent what)
    {
        lock (_gate)
            _events.Add(what);
    }
}
