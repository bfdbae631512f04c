using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Serves the description of the gRPC interface, so that clients can be generated without this repository.</summary>
internal static class ProtoEndpoint
{
    private const string Name = "transactions.proto";

    public static void Map(RouteTable routes) => routes.MapGet($"/api/v11/{Name}", SendAsync);

    private static async Task SendAsync(HttpContext http)
    {
        await using Stream text = typeof(ProtoEndpoint).Assembly.GetManifestResourceStream(Name)
            ?? throw new InvariantException($"The program does not contain {Name}.");
        http.Response.ContentType = "text/plain; charset=utf-8";
        http.Response.ContentLength = text.Length;
        await text.CopyToAsync(http.Response.Body, http.RequestAborted).ConfigureAwait(false);
    }
}
