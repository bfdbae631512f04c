using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>Lets Kestrel call a handler directly. ASP.NET Core's host, service container and router would cost a node much of its
/// start-up time.</summary>
/// <param name="handler">Answers all requests.</param>
internal sealed class RequestPipeline(RequestDelegate handler) : IHttpApplication<HttpContext>
{
    /// <inheritdoc/>
    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    /// <inheritdoc/>
    public Task ProcessRequestAsync(HttpContext context) => handler(context);

    /// <inheritdoc/>
    public void DisposeContext(HttpContext context, Exception? exception)
    {
    }
}
