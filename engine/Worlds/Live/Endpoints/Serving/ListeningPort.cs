using System.Buffers;
using System.Net.Sockets;
using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints.Connections;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>A port for clients, with the limits of the node's endpoints: HTTP/1.1, or HTTP/2 for gRPC.</summary>
internal sealed class ListeningPort : IAsyncDisposable
{
    /// <summary>A client of HTTP/1.1 gains little by sending ahead, because its requests are answered one by one.</summary>
    private const int HttpReadAheadBytes = 8 << 10;

    /// <summary>Most clients send their whole body before they read, so they see a refusal only if the server reads on.</summary>
    private const int DiscardedBytesMax = 50_000_000;

    /// <summary>The server checks its time limits once a second, and accepts no grace that is as short.</summary>
    private static readonly TimeSpan StallMin = TimeSpan.FromSeconds(2);

    private readonly KestrelServer _server;
    private readonly TimeSpan _closeTimeout;

    private ListeningPort(KestrelServer server, TimeSpan closeTimeout) => (_server, _closeTimeout) = (server, closeTimeout);

    /// <summary>Its address, for example <c>http://127.0.0.1:9003/</c>.</summary>
    public Uri Address => new(_server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Single());

    /// <summary>Starts to listen.</summary>
    /// <exception cref="EndpointsUnavailableException">The port is in use, the address does not belong to this machine, or the system
    /// denies access.</exception>
    public static async Task<ListeningPort> OpenAsync(
        EndpointContext context, int port, bool isGrpc, RequestDelegate handler, CancellationToken cancellation)
    {
        CountedBuffers buffers = new(isGrpc ? new LargeBuffers() : MemoryPool<byte>.Shared, context.Gate.Add);
        SocketTransportOptions sockets = PortSockets.OptionsFor(buffers, isGrpc ? WindowOf(context) : HttpReadAheadBytes);
        KestrelServer server = new(
            Options.Create(Bounded(context, port, isGrpc)),
            new SocketTransportFactory(Options.Create(sockets), NullLoggerFactory.Instance),
            new BadRequestLog(context.Refusals));
        try
        {
            await server.StartAsync(new RequestPipeline(GatedConnection.Before(handler)), cancellation).ConfigureAwait(false);
            return new ListeningPort(server, context.Settings.CloseTimeout);
        }
        catch (Exception e)
        {
            server.Dispose();
            if (WhyUnavailable(e, isGrpc ? "in `live.grpcPort`" : "in `live`") is not var (cause, remedy))
                throw;
            throw new EndpointsUnavailableException(isGrpc ? "gRPC" : "HTTP", context.Settings.Address, port, cause, remedy, e);
        }
    }

    /// <summary>Ends requests in progress and closes the port.</summary>
    public async ValueTask DisposeAsync()
    {
        using (var patience = new CancellationTokenSource(_closeTimeout))
            await _server.StopAsync(patience.Token).ConfigureAwait(false);
        _server.Dispose();
    }

    private static KestrelServerOptions Bounded(EndpointContext context, int port, bool isGrpc)
    {
        EndpointSettings settings = context.Settings;
        KestrelServerOptions server = new() { AddServerHeader = false, AllowAlternateSchemes = settings.Certificate is not null };
        server.Limits.MaxConcurrentUpgradedConnections = 0;
        server.Limits.MaxRequestBodySize = isGrpc ? null : DiscardedBytesMax; // The handlers limit what they read.
        server.Limits.MaxRequestBufferSize = Math.Max(settings.BodyBytesMax, settings.HeaderBytesMax);
        server.Limits.MaxRequestLineSize = Math.Min(server.Limits.MaxRequestLineSize, settings.HeaderBytesMax);
        server.Limits.MaxRequestHeadersTotalSize = settings.HeaderBytesMax;
        server.Limits.MaxRequestHeaderCount = settings.HeadersMax;
        server.Limits.RequestHeadersTimeout = settings.HeaderTimeout;
        server.Limits.KeepAliveTimeout = settings.KeepAliveTimeout;
        // At any real rate, a client could earn hours with a long reply. At this one, only the grace since its last read is left.
        server.Limits.MinResponseDataRate =
            new MinDataRate(bytesPerSecond: 1e12, settings.KeepAliveTimeout > StallMin ? settings.KeepAliveTimeout : StallMin);
        // The connection's window covers all its streams, so those that are held back do not stop the other calls. Half of it may have
        // been read and not yet given back.
        int window = WindowOf(context);
        server.Limits.Http2.MaxStreamsPerConnection = ClientStreams.CallsPerConnection;
        server.Limits.Http2.InitialStreamWindowSize = window;
        server.Limits.Http2.InitialConnectionWindowSize = 2 * ClientStreams.CallsPerConnection * window;
        server.Listen(settings.Address, port, listen =>
        {
            listen.Protocols = isGrpc ? HttpProtocols.Http2 : HttpProtocols.Http1;
            listen.Use(PortSockets.Before);
            listen.Use(next => context.Gate.Before(next, new ConnectionCosts(isGrpc, settings)));
            if (settings.Certificate is { } certificate)
                listen.Use(new OptionalTls(certificate, isGrpc, context).Before);
            listen.Use(NotedInput.Before);
        });
        return server;
    }

    private static int WindowOf(EndpointContext context) => context.View.Entrance?.Calls.WindowBytes ?? ClientStreams.WindowBytes;

    private static (string Cause, string Remedy)? WhyUnavailable(Exception failure, string how) => failure switch
    {
        IOException { InnerException: AddressInUseException } or SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse } =>
            ("the port is in use", $"Stop the process that uses it, or give another port {how}."),
        SocketException { SocketErrorCode: SocketError.AddressNotAvailable } =>
            ("this machine has no such address", "Give an address of this machine, for example 127.0.0.1."),
        SocketException { SocketErrorCode: SocketError.AccessDenied } => ("access is denied", $"Give a port from 1,024 up {how}."),
        SocketException socket => ($"the system reports {socket.SocketErrorCode}", "Give another address or port."),
        _ => null,
    };
}
