using System.Net;
using System.Net.Sockets;

namespace Aurigraph.Rollout.Tests.Gateway;

/// <summary>A name server on loopback that gives every name one IPv4 address (RFC 1035, 4.1).</summary>
internal sealed class NameServer : IDisposable
{
    private const int HeaderBytes = 12;

    private readonly UdpClient _socket = new(new IPEndPoint(IPAddress.Loopback, 0));

    public NameServer(IPAddress address) => _ = ServeAsync(address.GetAddressBytes());

    public EndPoint At => _socket.Client.LocalEndPoint!;

    public void Dispose() => _socket.Dispose();

    /// <summary>Ends with an exception when the socket is closed.</summary>
    private async Task ServeAsync(byte[] address)
    {
        while (true)
        {
            UdpReceiveResult query = await _socket.ReceiveAsync();
            // The name ends with a zero. Its type and class follow.
            byte[] question = query.Buffer[HeaderBytes..(Array.IndexOf(query.Buffer, (byte)0, HeaderBytes) + 5)];
            bool wantsIPv4 = question[^3] == 1;
            byte[] answer = wantsIPv4 ? [0xc0, HeaderBytes, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, .. address] : [];
            byte[] reply = [.. query.Buffer[..2], 0x81, 0x80, 0, 1, 0, (byte)(wantsIPv4 ? 1 : 0), 0, 0, 0, 0, .. question, .. answer];
            await _socket.SendAsync(reply, query.RemoteEndPoint);
        }
    }
}
