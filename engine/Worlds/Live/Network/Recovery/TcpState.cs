using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Aurigraph.Live.Network.Recovery;

/// <summary>What Linux knows about the sending side of a connection: parts of <c>struct tcp_info</c>, whose layout is the same on all
/// processors.</summary>
/// <param name="IsUnanswered">Whether the other host fails to acknowledge data, or probes of its closed window.</param>
/// <param name="Silence">Time since the last acknowledgement.</param>
/// <param name="RoundTrip">The smoothed round-trip time.</param>
/// <param name="Unsent">Bytes that the kernel has taken and not sent yet.</param>
/// <param name="Room">Bytes that still fit into the receiver's window. Not above 0 before Linux 5.4, which does not tell.</param>
internal readonly record struct TcpState(bool IsUnanswered, TimeSpan Silence, TimeSpan RoundTrip, long Unsent, long Room)
{
    private const int TcpInfo = 11;
    private const int InfoSize = 232;

    /// <summary>Reads the state of a connected socket.</summary>
    public static TcpState Of(Socket socket)
    {
        Span<byte> info = stackalloc byte[InfoSize];
        info.Clear();
        socket.GetRawSocketOption((int)ProtocolType.Tcp, TcpInfo, info);
        (byte retransmits, byte probes) = (info[2], info[3]);
        long unsent = At<uint>(info, 144);
        long unacknowledged = At<long>(info, 200) - At<long>(info, 208) - At<long>(info, 120); // Sent, sent again, acknowledged.
        return new TcpState(
            IsUnanswered: retransmits > 0 || probes > 1, // A healthy host ignores a probe that follows another within half a second.
            Silence: TimeSpan.FromMilliseconds(At<uint>(info, 56)),
            RoundTrip: TimeSpan.FromMicroseconds(At<uint>(info, 68)),
            Unsent: unsent,
            Room: At<uint>(info, 228) - Math.Max(0, unacknowledged) - unsent);
    }

    private static T At<T>(ReadOnlySpan<byte> info, int offset)
        where T : struct => MemoryMarshal.Read<T>(info[offset..]);
}
