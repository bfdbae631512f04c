using System.Net;
using System.Net.Sockets;
using Aurigraph.History.Explorer.Access;
using Aurigraph.History.Explorer.Pages;
using Aurigraph.History.Explorer.Questions;
using Aurigraph.History.Explorer.Results;
using Aurigraph.History.Explorer.Runs;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.OpenApi;

namespace Aurigraph.History.Explorer;

/// <summary>Serves the results in a folder to a browser: a list, the reports, comparisons of several runs, and a form that asks
/// what a changed scenario sustains, or simulates it once.</summary>
/// <remarks>It reads no file outside the folder and sends no secrets, but whoever can reach it can use this machine for simulations. So it
/// listens on loopback by default, and answers only requests for its own names and from its own pages.</remarks>
public sealed class ExplorerServer : IAsyncDisposable
{
    private const int ConnectionsMax = 100;

    private readonly WebApplication _server;
    private readonly RunQueue _queue;
    private readonly QuestionQueue _questions;

    private ExplorerServer(WebApplication server, RunQueue queue, QuestionQueue questions)
    {
        (_server, _queue, _questions) = (server, queue, questions);
        Address = new Uri(server.Urls.Single());
    }

    /// <summary>The address of the list, for example <c>http://127.0.0.1:5080/</c>.</summary>
    public Uri Address { get; }

    /// <summary>Starts the server.</summary>
    /// <param name="settings">The settings.</param>
    /// <param name="cancellation">Cancels the start.</param>
    /// <exception cref="ExplorerException">The address or port cannot be used.</exception>
    public static async Task<ExplorerServer> StartAsync(ExplorerSettings settings, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(settings);
        var queue = new RunQueue(settings.Folder);
        var questions = new QuestionQueue();
        WebApplication server = Build(settings, queue, questions);
        try
        {
            await server.StartAsync(cancellation).ConfigureAwait(false);
            return new ExplorerServer(server, queue, questions);
        }
        catch (Exception problem)
        {
            await server.DisposeAsync().ConfigureAwait(false);
            await queue.DisposeAsync().ConfigureAwait(false);
            await questions.DisposeAsync().ConfigureAwait(false);
            throw WhyUnavailable(problem) is { } cause
                ? new ExplorerException($"{new IPEndPoint(settings.Address, settings.Port)}: {cause}", problem) : problem;
        }
    }

    /// <summary>Stops the simulations in progress and closes the port.</summary>
    public async ValueTask DisposeAsync()
    {
        await _queue.DisposeAsync().ConfigureAwait(false);
        await _questions.DisposeAsync().ConfigureAwait(false);
        await _server.StopAsync().ConfigureAwait(false);
        await _server.DisposeAsync().ConfigureAwait(false);
    }

    private static WebApplication Build(ExplorerSettings settings, RunQueue queue, QuestionQueue questions)
    {
        // The default root is the current folder, which need not exist. No file is served from it.
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(
            new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(server => Bound(server, settings));
        builder.Services.AddRoutingCore();
        // Programs that read the description may not understand a later version of OpenAPI.
        builder.Services.AddOpenApi(options => options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1);
        builder.Services.AddSingleton<IHostLifetime, OwnedLifetime>();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(1));

        WebApplication server = builder.Build();
        server.Use(new RequestGuard(settings).InvokeAsync);
        server.UseStatusCodePages(page => Explain(page.HttpContext.Response));
        server.Use(BodyLimit.InvokeAsync);
        server.MapOpenApi("/openapi.json");
        PageEndpoints.Map(server);
        var index = new ResultIndex(settings.Folder);
        ResultEndpoints.Map(server, index);
        RunEndpoints.Map(server, new ScenarioSource(index), queue, new LiveRuns(settings.Folder));
        QuestionEndpoints.Map(server, new QuestionSource(settings.Folder, index), questions);
        return server;
    }

    private static void Bound(KestrelServerOptions server, ExplorerSettings settings)
    {
        server.AddServerHeader = false;
        server.Limits.MaxConcurrentConnections = ConnectionsMax;
        server.Limits.MaxConcurrentUpgradedConnections = 0;
        server.Limits.MaxRequestBodySize = BodyLimit.DiscardedBytesMax;
        server.Limits.RequestHeadersTimeout = settings.IdleTimeout;
        server.Limits.KeepAliveTimeout = settings.IdleTimeout;
        server.Listen(settings.Address, settings.Port, listen => listen.Protocols = HttpProtocols.Http1);
    }

    private static Task Explain(HttpResponse response) => response.WriteAsJsonAsync(new Refusal(Why(response.StatusCode)));

    private static string Why(int status) => status switch
    {
        StatusCodes.Status400BadRequest => "The request does not have the form that /openapi.json describes.",
        StatusCodes.Status404NotFound => "There is nothing at this address.",
        StatusCodes.Status413PayloadTooLarge => $"A request may have {BodyLimit.BytesMax} bytes.",
        _ => "The request cannot be answered; /openapi.json describes what can.",
    };

    private static string? WhyUnavailable(Exception failure) => failure switch
    {
        IOException { InnerException: AddressInUseException } or SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse } =>
            "the port is in use; give another one with --port",
        SocketException { SocketErrorCode: SocketError.AddressNotAvailable } =>
            "this machine has no such address; give one of its own with --listen",
        SocketException { SocketErrorCode: SocketError.AccessDenied } => "access is denied; give a port from 1024 up with --port",
        _ => null,
    };

    /// <summary>Leaves signals and the console to the program that hosts the server.</summary>
    private sealed class OwnedLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
