using System.Collections.Concurrent;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

public sealed class ClientConnectionTests
{
    private static readonly ClientOptions Options = new()
    {
        Cluster = "test",
        ScenarioDigest = new byte[32],
        Window = new ByteCount(50_000),
        Buffer = new ByteCount(100_000),
        Chunk = new ByteCount(10_000),
        HandshakeTimeout = Stuck.After,
        ElectionTimeout = Stuck.After,
    };

    [Fact]
    public async Task A_client_and_a_node_exchange_frames_both_ways()
    {
        var node = new Frames { Echoes = true };
        await using var pair = new Pair(clients: node);
        var client = new Frames();
        using ClientConnection connection = await ClientConnection.ConnectAsync(pair.NetworkB.EndPoint, Pair.B, Options, client);
        Assert.Equal(Pair.B, connection.Node);
        byte[][] payloads = [.. Enumerable.Range(0, 50).Select(i => Enumerable.Repeat((byte)i, i * 300).ToArray())];
        foreach (byte[] payload in payloads)
        {
            while (connection.Send((byte)payload.Length, payload) == SendResult.Full)
                await Wait.UntilAsync(() => client.DrainCount > 0, "there is room again");
        }
        await Wait.UntilAsync(() => client.Arrivals.Count == 50, "all came back");
        Assert.Equal(payloads, client.Arrivals.Select(a => a.Payload.ToArray()));
        Assert.Equal(payloads.Select(p => (byte)p.Length), client.Arrivals.Select(a => a.Type));
        connection.Dispose();
        await Wait.UntilAsync(() => node.Closings.Count == 1 && client.Closings.Count == 1, "both sides notice the end");
        await connection.Completion;
    }

    [Fact]
    public async Task Frames_larger_than_the_window_pass_both_ways_concurrently()
    {
        var node = new Frames();
        await using var pair = new Pair(o => o with { Window = new ByteCount(50_000), Chunk = new ByteCount(7_000) }, clients: node);
        var client = new Frames();
        using ClientConnection connection = await ClientConnection.ConnectAsync(pair.NetworkB.EndPoint, NodeId.None, Options, client);
        await Wait.UntilAsync(() => node.Opened.Count == 1, "the node knows the client");
        byte[] large = Enumerable.Range(0, 1_000_000).Select(i => (byte)(i * 7)).ToArray();
        connection.Send(1, large);
        node.Opened.Single().Send(2, large);
        await Wait.UntilAsync(() => node.Arrivals.Count == 1 && client.Arrivals.Count == 1, "both arrived");
        Assert.Equal(large, node.Arrivals.Single().Payload.ToArray());
        Assert.Equal(large, client.Arrivals.Single().Payload.ToArray());
    }

    [Fact]
    public async Task A_full_client_connection_rejects_frames_and_notifies_when_there_is_room()
    {
        var node = new Frames { Holds = true };
        await using var pair = new Pair(clients: node);
        var client = new Frames();
        using ClientConnection connection = await ClientConnection.ConnectAsync(pair.NetworkB.EndPoint, Pair.B, Options, client);
        byte[] payload = new byte[5_000];
        int accepted = 0;
        while (connection.InFlight < 45_000 || connection.Send(1, payload) == SendResult.Accepted)
        {
            if (connection.InFlight < 45_000 && connection.Send(1, payload) == SendResult.Full)
                await Wait.UntilAsync(() => connection.InFlight >= 45_000, "the window fills");
            Assert.InRange(accepted++, 0, 100_000);
        }
        Assert.InRange(connection.InFlight, 45_000, 50_000);
        node.Release();
        await Wait.UntilAsync(() => client.DrainCount > 0, "it is logged");
    }

    [Fact]
    public async Task Nodes_that_serve_no_clients_reject_them_and_missing_nodes_are_unreachable()
    {
        await using var pair = new Pair();
        ConnectionException refused = await Assert.ThrowsAsync<ConnectionException>(() =>
            ClientConnection.ConnectAsync(pair.NetworkB.EndPoint, Pair.B, Options, new Frames()));
        Assert.Equal((RefusalKind.NoClients, $"validator-2 at {pair.NetworkB.EndPoint} accepts no clients: connect to a node that does"),
            (refused.Kind, refused.Message));
        using var nobody = new ClosedPort();
        refused = await Assert.ThrowsAsync<ConnectionException>(() =>
            ClientConnection.ConnectAsync(nobody.Address, Pair.B, Options, new Frames()));
        Assert.StartsWith($"validator-2 at {nobody.Address} cannot be reached: ", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_frame_larger_than_the_largest_is_not_sent()
    {
        await using var pair = new Pair(clients: new Frames());
        using ClientConnection connection = await ClientConnection.ConnectAsync(pair.NetworkB.EndPoint, Pair.B,
            Options with { MaxFrame = new ByteCount(100) }, new Frames());
        Assert.Throws<ArgumentException>(() => connection.Send(1, new byte[96]));
        Assert.Equal(SendResult.Accepted, connection.Send(1, new byte[95]));
    }

    private sealed class Frames : IClientArrivals
    {
        private readonly ConcurrentQueue<ClientFrame> _held = new();
        private int _drains;

        public bool Echoes { get; init; }

        public bool Holds { get; set; }

        public int DrainCount => Volatile.Read(ref _drains);

        public ConcurrentQueue<ClientConnection> Opened { get; } = new();

        public ConcurrentQueue<ClientFrame> Arrivals { get; } = new();

        public ConcurrentQueue<string?> Closings { get; } = new();

        public void Release()
        {
            Holds = false;
            while (_held.TryDequeue(out ClientFrame frame))
                frame.Delivered();
        }

        void IClientArrivals.Opened(ClientConnection connection) => Opened.Enqueue(connection);

        public void Arrived(ClientConnection connection, in ClientFrame frame)
        {
            Arrivals.Enqueue(frame);
            if (Echoes)
                connection.Send(frame.Type, frame.Payload);
            if (Holds)
                _held.Enqueue(frame);
            else
                frame.Delivered();
        }

        public void Drained(ClientConnection connection) => Interlocked.Increment(ref _drains);

        public void Closed(ClientConnection connection, string? why) => Closings.Enqueue(why);
    }
}
