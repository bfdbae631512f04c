using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Health;
using Aurigraph.Live.Endpoints.Metrics;
using Aurigraph.Live.Endpoints.Network;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Telemetry;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Aurigraph.Live.Endpoints;

/// <summary>Serves the HTTP endpoints of a node: health, metrics, state and submission of transactions.
/// docs/reference/endpoints.md describes paths and formats.</summary>
/// <remarks>The endpoints depend only on their settings, not on environment variables, files or signals, and write nothing to the console.
/// One exception: with <see cref="EndpointSettings.OtlpEndpoint"/> set, the OpenTelemetry SDK reads its own <c>OTEL_</c>
/// variables.</remarks>
public sealed class NodeEndpoints : IAsyncDisposable
{
    private readonly WebApplication _server;
    private readonly EndpointContext _context;

    private NodeEndpoints(WebApplication server, EndpointContext context, Uri address)
    {
        _server = server;
        _context = context;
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
        WebApplication server = Build(context);
        try
        {
            await server.StartAsync(cancellation).ConfigureAwait(false);
        }
        catch (Exception e)
        {
            await server.DisposeAsync().ConfigureAwait(false);
            context.Dispose();
            if (WhyUnavailable(e) is not var (cause, remedy))
                throw;
            throw new EndpointsUnavailableException(settings.Address, settings.Port, cause, remedy, e);
        }
        string address = server.Urls.Single();
        return new NodeEndpoints(server, context, context.ListeningAt(new Uri(address)));
    }

    /// <summary>Ends requests in progress and closes the port.</summary>
    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync().ConfigureAwait(false);
        await _server.DisposeAsync().ConfigureAwait(false);
        _context.Dispose();
    }

    private static WebApplication Build(EndpointContext context)
    {
        EndpointSettings settings = context.Settings;
        ConnectionGate gate = new(settings.ConcurrentConnectionsMax, DescriptorReserve.OfProcess, context.Refusals);
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(server => Bound(server, settings, gate));
        builder.Services.AddRoutingCore();
        builder.Services.AddSingleton<IHostLifetime, OwnedLifetime>();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = settings.CloseTimeout);
        if (settings.OtlpEndpoint is { } collector)
            OtlpExport.Add(builder.Services, context, collector);

        WebApplication server = builder.Build();
        // The server owns the listener and disposes of it.
        server.Services.GetRequiredService<DiagnosticListener>().Subscribe(context.Refusals, EndpointRefusals.IsCounted);
        server.Use(gate.Before);
        server.Use(next => new ErrorReplies(next, context).InvokeAsync);
        HealthEndpoints.Map(server, context);
        MetricsEndpoint.Map(server, context);
        InfoEndpoint.Map(server, context);
        StatsEndpoint.Map(server, context);
        ConsensusEndpoints.Map(server, context);
        StateEndpoint.Map(server, context);
        TransactionEndpoints.Map(server, context);
        return server;
    }

    private static void Bound(KestrelServerOptions server, EndpointSettings settings, ConnectionGate gate)
    {
        server.AddServerHeader = false;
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

    /// <summary>Leaves signals and the console to the program that hosts the endpoints.</summary>
    private sealed class OwnedLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
