using System.Diagnostics;
using System.Runtime.CompilerServices;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Network;
using Google.Protobuf;
using Grpc.AspNetCore.Server;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Aurigraph.Live.Grpc;

/// <summary>Hands the requests of the gRPC port to <see cref="TransactionService"/>, and limits how many run at a time. It uses the router
/// of ASP.NET Core without its host, which would react to signals.</summary>
internal sealed class GrpcCalls : IDisposable
{
    /// <summary>A guess: the time in which a client reads the end of its call. The server cannot see that it has.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromMilliseconds(500);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly EndpointContext _node;
    private readonly ServiceProvider _services;
    private readonly RequestDelegate _route;
    private int _calls;

    /// <summary>Whether a call ended after the node began to close. Set before that call leaves <see cref="_calls"/>.</summary>
    private volatile bool _hasEndedCalls;

    private GrpcCalls(EndpointContext node)
    {
        _node = node;
        ServiceCollection services = new();
        services.AddLogging().AddMetrics().AddRouting().AddGrpc();
        TransactionService service = new(node);
        services.AddSingleton(_ => new DiagnosticListener(nameof(GrpcCalls))).AddSingleton(service);
        services.RemoveAll(typeof(IServiceMethodProvider<>))
            .AddSingleton<IServiceMethodProvider<TransactionService>>(new ServiceMethods(service, node.View.Entrance?.Bodies));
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

    /// <summary>Waits until the calls of a closing node have sent their status, and their clients have had time to read it. A client
    /// whose connection closes while it may still send discards the results that it has not read. One that does not read must not hold
    /// up the stop for long.</summary>
    private async Task EndedAsync()
    {
        if (Volatile.Read(ref _calls) == 0 && !_hasEndedCalls)
            return;
        if (Volatile.Read(ref _calls) > 0)
            await _ended.Task.WaitAsync(_node.Settings.CloseTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(Linger).ConfigureAwait(false);
    }

    private async Task InvokeAsync(HttpContext http)
    {
        FairShare.Part own = GatedConnection.Of(http).Calls;
        own.Add(1);
        try
        {
            // A connection of HTTP/1.1 has one request at a time, so this is the limit of the HTTP port.
            int callsMax = _node.Settings.ConcurrentConnectionsMax;
            if (Interlocked.Increment(ref _calls) > callsMax && !own.IsWithin(callsMax))
            {
                RefuseAsTooMany(http.Response);
                return;
            }
            http.RequestServices = _services;
            await _route(http).ConfigureAwait(false);
            CountUnread(http.Features.Get<IServerCallContextFeature>()?.ServerCallContext);
            if (_node.Closing.IsCancellationRequested)
            {
                _hasEndedCalls = true;
                await http.Response.CompleteAsync().ConfigureAwait(false);
            }
            else if (http.Features.Get<StreamAge>() is { HasEnded: true })
            {
                // The connection closes with its last call, and the client may still be sending.
                await http.Response.CompleteAsync().ConfigureAwait(false);
                await Task.Delay(Linger).ConfigureAwait(false);
            }
        }
        finally
        {
            own.Add(-1);
            if (Interlocked.Decrement(ref _calls) == 0 && _node.Closing.IsCancellationRequested)
                _ended.TrySetResult();
        }
    }

    private void RefuseAsTooMany(HttpResponse response)
    {
        _node.Refusals.Add(RefusalKind.TooMany);
        response.ContentType = "application/grpc";
        response.Headers.GrpcStatus = ((int)StatusCode.ResourceExhausted).ToString();
        response.Headers[GrpcMessages.ReasonTrailer] = "overloaded";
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
