using System.Threading.Channels;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Time;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network.Shaping;

public sealed class ShapedTransportTests
{
    [Fact]
    public async Task A_lost_piece_arrives_with_the_next_one_long_before_its_timeout()
    {
        var timeout = Duration.FromSeconds(3_600);
        RetransmissionModel lostOnce = RetransmissionModel.Tcp with { MinimumTimeout = timeout, MaximumRepeats = 1 };
        Route route = Route.Direct with { Retransmission = lostOnce };
        var losing = new PathRule(Pair.B, false, false, null, null, 1 - 1e-12, Bandwidth.Unlimited, timeout);
        (PathRule, VirtualTime)? fault = (losing, MonotonicClock.Instance.Now + timeout);
        using var wire = new Wire();
        using var shaped = new ShapedTransport(wire, route, TrafficClass.Control, () => fault);
        using var deadline = new CancellationTokenSource(Stuck.After);

        await shaped.SendAsync([new ArraySegment<byte>([1])]);
        Assert.False(wire.Sent.Reader.TryPeek(out _));

        fault = null;
        await shaped.SendAsync([new ArraySegment<byte>([2])]);
        Assert.Equal(1, await wire.Sent.Reader.ReadAsync(deadline.Token));
        Assert.Equal(2, await wire.Sent.Reader.ReadAsync(deadline.Token));
    }

    [Fact]
    public async Task The_trains_of_a_piece_carry_each_byte_once_and_in_order()
    {
        var line = new SharedLine(new LineTable(SharedLine.Cells, file: null), 0, new Bandwidth(1_000_000));
        byte[] bytes = [.. Enumerable.Range(0, 20_011).Select(i => (byte)(i % 251))];
        using var wire = new Wire();
        using var shaped = new ShapedTransport(wire, Route.Direct with { Lines = [line] }, TrafficClass.Bulk, () => null);
        using var deadline = new CancellationTokenSource(Stuck.After);

        await shaped.SendAsync([bytes]);
        await shaped.SendAsync([new ArraySegment<byte>([255])]);

        foreach (byte expected in bytes.Append((byte)255))
            Assert.Equal(expected, await wire.Sent.Reader.ReadAsync(deadline.Token));
    }

    /// <summary>Keeps the bytes that are sent.</summary>
    private sealed class Wire : ITransport
    {
        public Channel<byte> Sent { get; } = Channel.CreateUnbounded<byte>();

        public ValueTask<int> ReceiveAsync(Memory<byte> buffer) => ValueTask.FromResult(0);

        public async ValueTask SendAsync(List<ArraySegment<byte>> pieces)
        {
            foreach (byte sent in pieces.SelectMany(piece => piece))
                await Sent.Writer.WriteAsync(sent);
        }

        public void Dispose() => Sent.Writer.TryComplete();
    }
}
