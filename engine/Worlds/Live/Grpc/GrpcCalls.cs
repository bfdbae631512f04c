using System.Diagnostics;
using System.Runtime.CompilerServices;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Network;
using Google.Protobuf;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Aurigraph.Live.Grpc;

/// <summary>Hands the requests of the gRPC port to <see cref="TransactionService"/>, and limits how many run at a time. It uses the router
/// of ASP.NET Core without its host, which would react to signals.</summary>
internal sealed class GrpcCalls : IDisposable
{
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly EndpointContext _node;
    private readonly ServiceProvider _services;
    private readonly RequestDelegate _route;
    private int _calls;

    private GrpcCalls(EndpointContext node)
    {
        _node = node;
        ServiceCollection services = new();
        services.AddLogging().AddMetrics().AddRouting().AddGrpc();
        services.AddSingleton(_ => new DiagnosticListener(nameof(GrpcCalls))).AddSingleton(new TransactionService(node));
        services.PostConfigure<GrpcServiceOptions>(options =>
        {
            options.MaxReceiveMessageSize = node.Settings.BodyBytesMax;
            options.CompressionProviders.Clear(); // A small message could unpack to a large one.
        });
        _services = services.BuildServiceProvider();
        _route = new ApplicationBuilder(_services).UseRouting().UseEndpoints(routes => routes.MapGrpcService<TransactionService>()).Build();
    }

    /// <summary>Returns the handler of requests, what to await before the port closes, and what to dispose of after that. No type of
    /// gRPC is in the signature, so only a call loads its assemblies.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static (RequestDelegate Handler, Func<Task> Ended, IDisposable Parts) Open(EndpointContext node)
    {
        GrpcCalls calls = new(node);
        return (calls.InvokeAsync, calls.EndedAsync, calls);
    }

    /// <inheritdoc/>
    public void Dispose() => _services.Dispose();

    /// <summary>Waits until the calls of a closing node have sent their status. A server that stops sooner can close a connection before
    /// that, and the client then sees a broken connection instead of the reason. A client that does not read must not hold up
    /// the stop for long.</summary>
    private async Task EndedAsync()
    {
        if (Volatile.Read(ref _calls) > 0)
            await _ended.Task.WaitAsync(_node.Settings.CloseTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task InvokeAsync(HttpContext http)
    {
        try
        {
            // A connection of HTTP/1.1 has one request at a time, so this is the limit of the HTTP port.
            if (Interlocked.Increment(ref _calls) > _node.Settings.ConcurrentConnectionsMax)
            {
                RefuseAsTooMany(http.Response);
                return;
            }
            http.RequestServices = _services;
            await _route(http).ConfigureAwait(false);
            CountUnread(http.Features.Get<IServerCallContextFeature>()?.ServerCallContext);
            if (_node.Closing.IsCancellationRequested)
                await http.Response.CompleteAsync().ConfigureAwait(false);
        }
        finally
        {
            if (Interlocked.Decrement(ref _calls) == 0 && _node.Closing.IsCancellationRequested)
                _ended.TrySetResult();
        }
    }

    private void RefuseAsTooMany(HttpResponse response)
    {
        _node.Refusals.Add(RefusalKind.TooMany);
        response.ContentType = "application/grpc";
        response.Headers.GrpcStatus = ((int)StatusCode.ResourceExhausted).ToString();
        response.Headers.GrpcMessage = "the node has as many calls as it may. Expected: call again later, or use a stream";
    }

    /// <summary>Counts the messages that the library refused before the service saw them.</summary>
    private void CountUnread(ServerCallContext? call)
    {
        if (call?.Status.DebugException is InvalidProtocolBufferException)
            _node.Refusals.Add(RefusalKind.Garbage);
        else if (call?.Status.StatusCode == StatusCode.ResourceExhausted && call.ResponseTrailers.Get(GrpcMessages.ReasonTrailer) is null)
            _node.Refusals.Add(RefusalKind.Oversize);
    }
}
