using System.Net.Sockets;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>Sets up the sockets of a port, so that neither the server nor the system holds much for a client that does not read.</summary>
internal static class PortSockets
{
    /// <summary>Linux's <c>TCP_NOTSENT_LOWAT</c>. Unlike a small send buffer, it does not limit the bytes that are under way.</summary>
    private const int UnsentLimitOption = 25;

    /// <summary>Without a limit, the system takes megabytes for each client, which count against the container.</summary>
    private const int UnsentBytesMax = 2 * LongReply.PieceBytes;

    /// <summary>Options for the sockets of a port.</summary>
    /// <param name="buffers">Lends all their buffers.</param>
    /// <param name="readAheadBytes">The server stops reading from a socket while it has not looked at this many bytes.</param>
    public static SocketTransportOptions OptionsFor(CountedBuffers buffers, int readAheadBytes)
    {
        SocketTransportOptions sockets = OptionsWith(buffers);
        (sockets.MaxReadBufferSize, sockets.MaxWriteBufferSize) = (readAheadBytes, LongReply.PieceBytes);
        // A request is served on the thread of the pool that reads it. Each further thread would cost a wake-up, and waiting
        // without a buffer a second system call.
        (sockets.UnsafePreferInlineScheduling, sockets.WaitForDataBeforeAllocatingBuffer) = (true, false);
        return sockets;
    }

    /// <summary>Connection middleware that limits the unsent bytes in the system, on Linux.</summary>
    public static ConnectionDelegate Before(ConnectionDelegate next) => connection =>
    {
        try
        {
            if (OperatingSystem.IsLinux() && connection.Features.Get<IConnectionSocketFeature>() is { Socket: var socket })
                socket.SetRawSocketOption((int)SocketOptionLevel.Tcp, UnsentLimitOption, BitConverter.GetBytes(UnsentBytesMax));
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ProtocolOption)
        {
            // Some sandboxes lack the option. They size their buffers themselves.
        }
        return next(connection);
    };

    /// <summary>Kestrel accepts a pool only from a host's services; no host is started.</summary>
    private static SocketTransportOptions OptionsWith(IMemoryPoolFactory<byte> pool)
    {
        WebApplicationBuilder host = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        host.Services.AddSingleton(pool);
        host.WebHost.UseSockets();
        using ServiceProvider services = host.Services.BuildServiceProvider();
        return services.GetRequiredService<IOptions<SocketTransportOptions>>().Value;
    }
}
