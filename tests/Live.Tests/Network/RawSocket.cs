using System.Net.Sockets;
using Aurigraph.Live.Network;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

/// <summary>Bare sockets for tests of correct and incorrect peers.</summary>
internal static class RawSocket
{
    public static Socket Connect(SocketNetwork network)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        socket.Connect(network.EndPoint);
        return socket;
    }

    public static Greeting Greeting(SocketNetworkOptions options, NodeId receiver) =>
        new(Handshake.Version, ConnectionKind.Peer, 0, options.Self, receiver, 1, options.Window.Bytes,
            options.ScenarioDigest, options.Cluster, Handshake.NewChallenge());

    /// <summary>Sends a greeting with a proof, and reads the answer. The caller keeps ownership of the socket.</summary>
    /// <param name="socket">The connection.</param>
    /// <param name="greeting">The greeting.</param>
    /// <param name="proof">Makes the proof from greeting and challenge; null to prove without a secret.</param>
    public static async Task<GreetingAnswer> GreetAsync(Socket socket, Greeting greeting, Func<byte[], byte[], byte[]>? proof = null)
    {
        ITransport transport = Over(socket);
        byte[] sent = Handshake.Write(greeting);
        await Handshake.SendAsync(transport, sent);
        sent = Handshake.ContentOf(sent);
        byte[] challenge = await Handshake.ReceiveAsync(transport);
        proof ??= (g, c) => ClusterSecret.None.Prove(ProvingSide.Dialling, g, c);
        await Handshake.SendAsync(transport, Handshake.WriteProof(proof(sent, challenge)));
        return Handshake.ReadAnswer(await Handshake.ReceiveAsync(transport));
    }

    /// <summary>Waits until the other side closes the connection; throws after the deadline.</summary>
    public static async Task<bool> EndsAsync(Socket socket)
    {
        using var expiry = new CancellationTokenSource(Wait.Deadline);
        byte[] bytes = new byte[256];
        try
        {
            while (await socket.ReceiveAsync(bytes, SocketFlags.None, expiry.Token) > 0)
            {
            }
            return true;
        }
        catch (SocketException)
        {
            return true;
        }
    }

    public static SocketTransport Over(Socket socket) => new(socket);
}
