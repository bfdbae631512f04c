using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Recovery;

namespace Aurigraph.Live.Tests.Network.Recovery;

public sealed class StallGuardTests
{
    private const int TcpUserTimeout = 18;
    private const int Bytes = 32_000_000;

    [Requires(Need.Linux)]
    public async Task A_receiver_that_does_not_read_keeps_its_connection()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using Socket guarded = await ConnectAsync(listener);
        using Socket receiver = await listener.AcceptSocketAsync();
        using ITransport transport = StallGuard.Over(
            guarded, new StreamTransport(new NetworkStream(guarded)), TimeSpan.FromMilliseconds(100), TimeProvider.System);
        Task sending = SendInPiecesAsync(transport);

        // The kernel alone ends such a connection, even with a limit that is ten times as long.
        using Socket bare = await ConnectAsync(listener);
        bare.SetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes(500));
        await Task.WhenAny(bare.SendAsync(new byte[Bytes])).WaitAsync(Wait.Deadline);
        Assert.False(sending.IsCompleted);

        await using var stream = new NetworkStream(receiver);
        await stream.ReadExactlyAsync(new byte[Bytes]).AsTask().WaitAsync(Wait.Deadline);
        await sending;
        await Wait.UntilAsync(() => KernelLimitMs(guarded) >= 50, "the kernel watches again");
    }

    private static async Task SendInPiecesAsync(ITransport transport)
    {
        byte[] piece = new byte[4_000];
        for (int sent = 0; sent < Bytes; sent += piece.Length)
            await transport.SendAsync([piece]);
    }

    private static int KernelLimitMs(Socket socket)
    {
        byte[] value = new byte[sizeof(int)];
        socket.GetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, value);
        return BitConverter.ToInt32(value);
    }

    private static Task<Socket> ConnectAsync(TcpListener listener) => Connector.ConnectAsync(
        new DnsEndPoint("localhost", ((IPEndPoint)listener.LocalEndpoint).Port),
        new Redial(RedialPace.ForSilence(TimeSpan.FromSeconds(1)), TimeProvider.System), CancellationToken.None);
}
