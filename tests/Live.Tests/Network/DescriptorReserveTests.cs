using System.Net.Sockets;
using Aurigraph.Live.Network;

namespace Aurigraph.Live.Tests.Network;

public sealed class DescriptorReserveTests
{
    [Fact]
    public void A_connection_in_the_last_quarter_of_the_descriptors_uses_the_reserve()
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        long number = socket.Handle;
        Assert.True(new DescriptorReserve(number + 1).IsUsedBy(socket));
        Assert.False(new DescriptorReserve((number * 2) + 8).IsUsedBy(socket));
    }

    [Fact]
    public async Task When_descriptors_run_out_the_oldest_unidentified_connection_makes_room()
    {
        var connections = new UnidentifiedConnections(100, new DescriptorReserve(0));
        using var first = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var second = new Socket(SocketType.Stream, ProtocolType.Tcp);
        connections.Add(first, first);
        connections.Add(second, second);
        Assert.Equal(1, connections.Count);
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await first.ReceiveAsync(new byte[1]));
    }
}
