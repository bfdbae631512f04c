using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Health;
using Aurigraph.Live.Endpoints.Metrics;
using Aurigraph.Live.Endpoints.Network;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Endpoints.Telemetry;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Aurigraph.Live.Endpoints;

/// <summary>Serves the HTTP endpoints of a node: health, metrics, state and submission of transactions.
/// docs/reference/endpoints.md describes paths and formats.</summary>
/// <remarks>The endpoints depend only on their settings, not on environment variables, files or signals, and write nothing to the console.
/// One exception: with <see cref="EndpointSettings.OtlpEndpoint"/> set, the OpenTelemetry SDK reads its own <c>OTEL_</c>
/// variables.</remarks>
public sealed class NodeEndpoints : IAsyncDisposable
{
    private readonly KestrelServer _server;
    private readonly EndpointContext _context;
    private readonly OtlpExport? _export;

    private NodeEndpoints(KestrelServer server, EndpointContext context, OtlpExport? export, Uri address)
    {
        _server = server;
        _context = context;
        _export = export;
        Address = address;
    }

    /// <summary>Base address of the endpoints, for example <c>http://127.0.0.1:9003/</c>.</summary>
    public Uri Address { get; }

    /// <summary>The port they listen on.</summary>
    public int Port => Address.Port;

    /// <summary>Starts the endpoints.</summary>
    /// <param name="view">The node. It must outlive the endpoints.</param>
    /// <param name="settings">Address and limits.</param>
    /// <param name="cancellation">Cancels the start.</param>
    /// <exception cref="EndpointsUnavailableException">The port is in use, the address does not belong to this machine, or the system
    /// denies access.</exception>
    public static async Task<NodeEndpoints> StartAsync(INodeView view, EndpointSettings settings, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(view);
        ArgumentNullException.ThrowIfNull(settings);
        ArgumentOutOfRangeException.ThrowIfNegative(settings.Port);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(settings.Port, IPEndPoint.MaxPort);

        EndpointContext context = new(view, settings);
        ConnectionGate gate = new(settings.ConcurrentConnectionsMax, DescriptorReserve.OfProcess, context.Refusals);
        KestrelServer server = new(
            Options.Create(Bounded(settings, gate)),
            new SocketTransportFactory(Options.Create(new SocketTransportOptions()), NullLoggerFactory.Instance),
            new BadRequestLog(context.Refusals));
        OtlpExport? export = null;
        try
        {
            if (settings.OtlpEndpoint is { } collector)
                export = new OtlpExport(context, collector);
            var replies = new ErrorReplies(Routes(context).InvokeAsync, context);
            await server.StartAsync(new RequestPipeline(gate.Before(replies.InvokeAsync)), cancellation).ConfigureAwait(false);
        }
        catch (Exception e)
        {
            server.Dispose();
            export?.Dispose();
            context.Dispose();
            if (WhyUnavailable(e) is not var (cause, remedy))
                throw;
            throw new EndpointsUnavailableException(settings.Address, settings.Port, cause, remedy, e);
        }
        string address = server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Single();
        return new NodeEndpoints(server, context, export, context.ListeningAt(new Uri(address)));
    }

    /// <summary>Ends requests in progress and closes the port.</summary>
    public async ValueTask DisposeAsync()
    {
        using (var patience = new CancellationTokenSource(_context.Settings.CloseTimeout))
            await _server.StopAsync(patience.Token).ConfigureAwait(false);
        _server.Dispose();
        _export?.Dispose();
        _context.Dispose();
    }

    internal static RouteTable Routes(EndpointContext context)
    {
        RouteTable routes = new();
        HealthEndpoints.Map(routes, context);
        MetricsEndpoint.Map(routes, context);
        InfoEndpoint.Map(routes, context);
        StatsEndpoint.Map(routes, context);
        ConsensusEndpoints.Map(routes, context);
        StateEndpoint.Map(routes, context);
        TransactionEndpoints.Map(routes, context);
        return routes;
    }

    private static KestrelServerOptions Bounded(EndpointSettings settings, ConnectionGate gate)
    {
        KestrelServerOptions server = new() { AddServerHeader = false };
        server.Limits.MaxConcurrentUpgradedConnections = 0;
        server.Limits.MaxRequestBodySize = settings.BodyBytesMax;
        server.Limits.MaxRequestBufferSize = Math.Max(settings.BodyBytesMax, settings.HeaderBytesMax);
        server.Limits.MaxRequestLineSize = Math.Min(server.Limits.MaxRequestLineSize, settings.HeaderBytesMax);
        server.Limits.MaxRequestHeadersTotalSize = settings.HeaderBytesMax;
        server.Limits.MaxRequestHeaderCount = settings.HeadersMax;
        server.Limits.RequestHeadersTimeout = settings.HeaderTimeout;
        server.Limits.KeepAliveTimeout = settings.KeepAliveTimeout;
        server.Listen(settings.Address, settings.Port, listen =>
        {
            listen.Protocols = HttpProtocols.Http1;
            listen.Use(gate.Before);
        });
        return server;
    }

    private static (string Cause, string Remedy)? WhyUnavailable(Exception failure) => failure switch
    {
        IOException { InnerException: AddressInUseException } or SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse } =>
            ("the port is in use", "Stop the process that uses it, or give another port (0 lets the system choose)."),
        SocketException { SocketErrorCode: SocketError.AddressNotAvailable } =>
            ("this machine has no such address", "Give an address of this machine, for example 127.0.0.1."),
        SocketException { SocketErrorCode: SocketError.AccessDenied } =>
            ("access is denied", "Give a port from 1,024 up (0 lets the system choose)."),
        SocketException socket => ($"the system reports {socket.SocketErrorCode}", "Give another address or port."),
        _ => null,
    };
}
