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

    /// <summary>Keeps the first byte of everything that is sent.</summary>
    private sealed class Wire : ITransport
    {
        public Channel<byte> Sent { get; } = Channel.CreateUnbounded<byte>();

        public ValueTask<int> ReceiveAsync(Memory<byte> buffer) => ValueTask.FromResult(0);

        public ValueTask SendAsync(List<ArraySegment<byte>> pieces) => Sent.Writer.WriteAsync(pieces[0][0]);

        public void Dispose() => Sent.Writer.TryComplete();
    }
}
