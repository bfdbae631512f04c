using System.Net.Sockets;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Tests.Network;

public sealed class LanePriorityTests
{
    [RequiresTheory(Need.Linux)]
    [InlineData(TrafficClass.Control, 6)]
    [InlineData(TrafficClass.Bulk, 0)]
    public void Only_control_lanes_get_the_first_band_of_the_kernel(TrafficClass trafficClass, int expected)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        byte[] priority = new byte[sizeof(int)];

        LanePriority.Set(socket, trafficClass);

        socket.GetRawSocketOption(LanePriority.Level, LanePriority.Option, priority);
        Assert.Equal(expected, BitConverter.ToInt32(priority));
    }
}
