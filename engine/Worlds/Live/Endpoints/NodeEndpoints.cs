using System.Net;
using Aurigraph.Live.Endpoints.Contracts;
using Aurigraph.Live.Endpoints.Health;
using Aurigraph.Live.Endpoints.Metrics;
using Aurigraph.Live.Endpoints.Network;
using Aurigraph.Live.Endpoints.Records;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Endpoints.Telemetry;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Grpc;
using Aurigraph.Live.Nodes;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints;

/// <summary>Serves the HTTP endpoints of a node: health, metrics, state and submission of transactions, also over gRPC.
/// docs/reference/api.md describes paths and formats.</summary>
/// <remarks>The endpoints depend only on their settings, not on environment variables, files or signals, and write nothing to the console.
/// One exception: with <see cref="EndpointSettings.OtlpEndpoint"/> set, the OpenTelemetry SDK reads its own <c>OTEL_</c>
/// variables.</remarks>
public sealed class NodeEndpoints : IAsyncDisposable
{
    private readonly OpenParts _opened;

    private NodeEndpoints(OpenParts opened, Uri address, int? grpcPort) => (_opened, Address, GrpcPort) = (opened, address, grpcPort);

    /// <summary>Base address of the endpoints, for example <c>http://127.0.0.1:9003/</c>.</summary>
    public Uri Address { get; }

    /// <summary>The port they listen on.</summary>
    public int Port => Address.Port;

    /// <summary>The port of gRPC; null without <see cref="EndpointSettings.GrpcPort"/>.</summary>
    public int? GrpcPort { get; }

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

        OpenParts opened = new();
        try
        {
            EndpointContext context = opened.Add(new EndpointContext(view, settings));
            if (settings.OtlpEndpoint is { } collector)
                opened.Add(new OtlpExport(context, collector));
            // gRPC first: a node that answers that it is ready has both ports.
            if (settings.GrpcPort is { } port)
            {
                (RequestDelegate calls, Func<Task> ended, IDisposable parts) = GrpcCalls.Open(context);
                opened.Add(parts);
                context.GrpcPort = opened.Add(
                    await ListeningPort.OpenAsync(context, port, isGrpc: true, calls, cancellation).ConfigureAwait(false)).Address.Port;
                opened.OnClosing(ended);
            }
            var replies = new ErrorReplies(Routes(context).InvokeAsync, context);
            ListeningPort http = opened.Add(await ListeningPort.OpenAsync(
                context, settings.Port, isGrpc: false, replies.InvokeAsync, cancellation).ConfigureAwait(false));
            opened.OnClosing(context.BeginClosingAsync);
            return new NodeEndpoints(opened, context.ListeningAt(http.Address), context.GrpcPort);
        }
        catch
        {
            await opened.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Ends requests in progress and closes the ports.</summary>
    public ValueTask DisposeAsync() => _opened.DisposeAsync();

    internal static RouteTable Routes(EndpointContext context)
    {
        RouteTable routes = new(context.Guard);
        HealthEndpoints.Map(routes, context);
        MetricsEndpoint.Map(routes, context);
        InfoEndpoint.Map(routes, context);
        StatsEndpoint.Map(routes, context);
        ConsensusEndpoints.Map(routes, context);
        StateEndpoint.Map(routes, context);
        TransactionEndpoints.Map(routes, context);
        AccountEndpoint.Map(routes, context);
        RecordEndpoint.Map(routes, context);
        ProtoEndpoint.Map(routes);
        ContractEndpoint.Map(routes, context);
        return routes;
    }
}
