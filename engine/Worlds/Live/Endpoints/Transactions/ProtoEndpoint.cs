using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Units;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Serves the description of the gRPC interface, so that clients can be generated without this repository.</summary>
internal static class ProtoEndpoint
{
    private const string Name = "transactions.proto";

    private static readonly Lazy<byte[]> Text = new(Read);

    public static void Map(RouteTable routes) => routes.MapPublic($"/api/v11/{Name}", http =>
    {
        http.Response.ContentType = "text/plain; charset=utf-8";
        http.Response.ContentLength = Text.Value.Length;
        return http.Response.Body.WriteAsync(Text.Value, http.RequestAborted).AsTask();
    });

    private static byte[] Read()
    {
        using Stream resource = typeof(ProtoEndpoint).Assembly.GetManifestResourceStream(Name)
            ?? throw new InvariantException($"The program does not contain {Name}.");
        byte[] text = new byte[resource.Length];
        resource.ReadExactly(text);
        return text;
    }
}
