using System.Buffers;
using System.Buffers.Binary;
using System.Net.Sockets;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

public sealed class IncomingLaneTests
{
    public static TheoryData<string, RefusalKind> Faults => new()
    {
        { "type", RefusalKind.Frame },
        { "version", RefusalKind.Frame },
        { "checksum", RefusalKind.Checksum },
        { "oversize", RefusalKind.Oversize },
        { "record", RefusalKind.Frame },
        { "sender", RefusalKind.Frame },
        { "receiver", RefusalKind.Frame },
        { "credit", RefusalKind.Credit },
    };

    [Theory]
    [MemberData(nameof(Faults))]
    public async Task A_peer_that_violates_the_protocol_is_disconnected_and_nothing_reaches_the_node(string error, RefusalKind kind)
    {
        await using var pair = new Pair();
        using Socket socket = RawSocket.Connect(pair.NetworkB);
        Assert.Equal(RefusalKind.None, (await RawSocket.GreetAsync(socket, RawSocket.Greeting(pair.OptionsA, Pair.B))).Outcome);
        await socket.SendAsync(Record(Frame(Pair.A, Pair.B, 1)));
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "valid messages arrive");
        await socket.SendAsync(Broken(error));
        Assert.True(await RawSocket.EndsAsync(socket));
        await Wait.UntilAsync(() => pair.NetworkB.Counts.Refusals.GetValueOrDefault(kind) == 1, "it is counted");
        Assert.Equal([1L], pair.InboxB.Numbers(TrafficClass.Control));
        pair.Send(2);
        await Wait.UntilAsync(() => pair.InboxB.Count == 2, "the peer itself is still served");
    }

    [Fact]
    public async Task A_new_connection_of_a_peer_replaces_the_earlier_one()
    {
        await using var pair = new Pair();
        await pair.ConnectedAsync();
        using Socket socket = RawSocket.Connect(pair.NetworkB);
        await RawSocket.GreetAsync(socket, RawSocket.Greeting(pair.OptionsA, Pair.B));
        // The peer reconnects and replaces the new connection.
        Assert.True(await RawSocket.EndsAsync(socket));
        pair.Send(1);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "the lane works");
        await Wait.UntilAsync(() => pair.NetworkB.Counts.KnownConnections == 2, "there is one connection per lane");
    }

    [Fact]
    public async Task What_was_delivered_does_not_count_as_under_way_although_its_credit_is_still_owed()
    {
        await using var pair = new Pair(o => o with { Window = new ByteCount(1_000_000_000) });
        await pair.ConnectedAsync();

        pair.Send(1, TrafficClass.Bulk, body: 1_000_000);

        await Wait.UntilAsync(() => pair.InboxB.Count == 1 && pair.NetworkA.UndeliveredTo(Pair.B) == 0, "nothing is under way");
        Assert.InRange(pair.NetworkA.InFlight(Pair.B, TrafficClass.Bulk), 1_000_000, 1_001_000);
    }

    private static byte[] Broken(string error)
    {
        byte[] frame = Frame(Pair.A, Pair.B, 2);
        switch (error)
        {
            case "type":
                frame[5] = 250;
                break;
            case "version":
                frame[4] = 9;
                break;
            case "checksum":
                frame[20] ^= 1;
                break;
            case "oversize":
                BinaryPrimitives.WriteInt32LittleEndian(frame, 2_000_000_000);
                break;
            case "record":
                return new byte[4];
            case "sender":
                return Record(Frame(NodeId.Validator(3), Pair.B, 2));
            case "receiver":
                return Record(Frame(Pair.A, NodeId.Validator(3), 2));
            default:
                return [0xFF, 0xFF, 0xFF, 0xFF, 1, 0, 0, 0, 0, 0, 0, 0];
        }
        return Record(frame);
    }

    private static byte[] Frame(NodeId from, NodeId to, long number)
    {
        var head = new ArrayBufferWriter<byte>();
        WireCodec.Encode(from, to, Inbox.Message(number), head, []);
        return head.WrittenSpan.ToArray();
    }

    private static byte[] Record(byte[] frame) => [.. BitConverter.GetBytes(frame.Length), .. frame];
}
