using System.Net;
using Aurigraph.Experiment;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Aurigraph.CommandLine.Tests.Live.Tracing;

/// <summary>An OTLP/HTTP port on loopback that decodes each request, and lets a test answer it.</summary>
internal sealed class SpanReceiver(WebApplication server) : IAsyncDisposable
{
    public NodeAddress Address => new("127.0.0.1", new Uri(server.Urls.Single()).Port);

    public static async Task<SpanReceiver> StartAsync(Func<List<SentSpan>, HttpResponse, Task> answer, int port = 0)
    {
        // Other tests move this process into folders that they then delete.
        WebApplicationBuilder builder =
            WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(k => k.Listen(IPAddress.Loopback, port));
        builder.Services.AddRoutingCore();
        WebApplication server = builder.Build();
        server.MapPost("/v1/traces", async http =>
        {
            Assert.Equal("application/x-protobuf", http.Request.ContentType);
            await answer(await SentSpan.ReadAsync(http.Request.Body), http.Response);
        });
        await server.StartAsync();
        return new SpanReceiver(server);
    }

    public ValueTask DisposeAsync() => server.DisposeAsync();
}
