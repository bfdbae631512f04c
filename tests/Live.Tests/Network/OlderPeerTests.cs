using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Packing;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

/// <summary>A node with Snappy sends to a peer that speaks protocol version 5. Release 0.3.0 cannot read compressed frames, but a later
/// release that is held at that version can. Only the flags at the end of their answers tell the two apart.</summary>
public sealed class OlderPeerTests
{
    [Theory]
    [InlineData("0.3.0", false)]
    [InlineData("0.4.0", true)]
    public async Task Frames_are_compressed_only_for_a_release_that_reads_them(string release, bool hasFlags)
    {
        using var expiry = new CancellationTokenSource(Wait.Deadline);
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var packing = new PackingOptions(new MessageBatching(Duration.Zero, 1), new ByteCount(1), (_, flush) => flush());
        await using var node = new SocketNetwork(Pair.Options(Pair.A) with { Packing = packing }, new Inbox(), null, _ => { });
        node.Start();
        node.SetAddress(Pair.B, listener.LocalEndpoint);
        node.Connect(Pair.B);
        using Socket first = await listener.AcceptSocketAsync(expiry.Token);
        using Socket second = await listener.AcceptSocketAsync(expiry.Token);
        TrafficClass[] lanes = await Task.WhenAll(AnswerAsync(first, release, hasFlags), AnswerAsync(second, release, hasFlags));
        await Wait.UntilAsync(() => node.IsConnected(Pair.B, TrafficClass.Bulk), "the lane is up");

        Assert.Equal(SendResult.Accepted, node.Send(Pair.B, Inbox.Message(1, 10_000), TrafficClass.Bulk));

        await using var bulk = new NetworkStream(lanes[0] == TrafficClass.Bulk ? first : second);
        byte[] frame = await FirstDataAsync(bulk, expiry.Token);
        Assert.Equal(hasFlags, frame[ClientConnection.FrameHeader - 1] == PackedFrames.FrameType);
        Assert.InRange(frame.Length, hasFlags ? 1 : 10_000, hasFlags ? 1_000 : 11_000);
    }

    /// <summary>Reads the first record that is no credit.</summary>
    private static async Task<byte[]> FirstDataAsync(NetworkStream lane, CancellationToken expiry)
    {
        byte[] header = new byte[FramedConnection.RecordHeader];
        while (true)
        {
            await lane.ReadExactlyAsync(header, expiry);
            uint length = BinaryPrimitives.ReadUInt32LittleEndian(header);
            bool isCredit = length == FramedConnection.CreditMark;
            byte[] content = new byte[isCredit ? sizeof(long) : length];
            await lane.ReadExactlyAsync(content, expiry);
            if (!isCredit)
                return content;
        }
    }

    /// <summary>Takes the listening side of the handshake, and returns the lane that was opened.</summary>
    private static async Task<TrafficClass> AnswerAsync(Socket socket, string release, bool hasFlags)
    {
        ITransport transport = RawSocket.Over(socket);
        byte[] received = await Handshake.ReceiveAsync(transport);
        Greeting greeting = Handshake.ReadGreeting(received);
        byte[] challenge = Handshake.WriteChallenge();
        await Handshake.SendAsync(transport, challenge);
        await Handshake.ReceiveAsync(transport);
        var accepted = new GreetingAnswer(5, RefusalKind.None, Pair.B, 1, greeting.Window, greeting.Digest, greeting.Cluster, "");
        byte[] answer = Handshake.Write(accepted with { Release = release });
        answer = hasFlags ? answer : answer[..^1];
        BinaryPrimitives.WriteUInt16LittleEndian(answer.AsSpan(sizeof(uint)), (ushort)(answer.Length - Handshake.HeaderSize));
        await Handshake.SendAsync(transport, answer);
        byte[] proof =
            ClusterSecret.None.Prove(ProvingSide.Listening, received, Handshake.ContentOf(challenge), Handshake.ContentOf(answer));
        await Handshake.SendAsync(transport, Handshake.WriteProof(proof));
        return (TrafficClass)greeting.Lane;
    }
}
