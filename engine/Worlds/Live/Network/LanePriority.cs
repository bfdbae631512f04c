using System.Net.Sockets;
using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Network;

/// <summary>Lets the packets of control lanes overtake bulk packets that wait for the NIC. Fair queueing disciplines do that by themselves.
/// With the kernel's own default, <c>pfifo_fast</c>, a heartbeat would otherwise wait for the queued packets of all connections.</summary>
internal static class LanePriority
{
    /// <summary>Linux's <c>SOL_SOCKET</c>.</summary>
    public const int Level = 1;

    /// <summary>Linux's <c>SO_PRIORITY</c>. It changes nothing in the packets.</summary>
    public const int Option = 12;

    /// <summary><c>TC_PRIO_INTERACTIVE</c>, the highest priority that needs no privilege.</summary>
    private const int Interactive = 6;

    /// <summary>Gives the socket of a lane the priority of its class. Does nothing on a system that has no such priorities.</summary>
    public static void Set(Socket socket, TrafficClass trafficClass)
    {
        if (trafficClass != TrafficClass.Control || !OperatingSystem.IsLinux())
            return;
        try
        {
            socket.SetRawSocketOption(Level, Option, BitConverter.GetBytes(Interactive));
        }
        catch (SocketException)
        {
            // A sandbox may refuse the option. The lane works without it, and a broken socket fails when it connects.
        }
    }
}
