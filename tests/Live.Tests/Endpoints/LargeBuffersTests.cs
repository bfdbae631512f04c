using System.Buffers;
using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Serving;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Aurigraph.Live.Tests.Endpoints;

public sealed class LargeBuffersTests
{
    private const int Asked = 4096;

    [Fact]
    public void Only_a_few_buffers_are_large_and_one_that_is_returned_twice_is_lent_once()
    {
        using var pool = new LargeBuffers();
        IMemoryOwner<byte>[] lent = [.. Enumerable.Range(0, LargeBuffers.CountMax).Select(_ => pool.Rent(Asked))];
        Assert.All(lent, buffer => Assert.Equal(LargeBuffers.Bytes, buffer.Memory.Length));

        lent[0].Dispose();
        lent[0].Dispose();

        Assert.Equal(LargeBuffers.Bytes, pool.Rent(Asked).Memory.Length);
        Assert.Equal(Asked, pool.Rent(Asked).Memory.Length);
    }

    [Fact]
    public async Task Connections_of_the_web_server_use_the_large_buffers()
    {
        using var buffers = new CountedBuffers(new LargeBuffers(), _ => { });
        var sockets = new SocketTransportFactory(Options.Create(PortSockets.OptionsFor(buffers, Asked)), NullLoggerFactory.Instance);
        await using IConnectionListener listener = await sockets.BindAsync(new IPEndPoint(IPAddress.Loopback, 0));
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.EndPoint);

        await using ConnectionContext connection = (await listener.AcceptAsync())!;

        Assert.Equal(LargeBuffers.Bytes, connection.Transport.Output.GetMemory().Length);
    }
}
