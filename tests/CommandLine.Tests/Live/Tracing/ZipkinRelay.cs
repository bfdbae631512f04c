using System.Net;
using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Aurigraph.CommandLine.Tests.Live.Tracing;

/// <summary>Decodes the OTLP of nodes, and posts the spans to the Zipkin port of a Jaeger that has no OTLP receiver.</summary>
internal sealed class ZipkinRelay(WebApplication server, Uri zipkin) : IAsyncDisposable
{
    private readonly HttpClient _client = new();

    public static async Task<ZipkinRelay> StartAsync(IPEndPoint listen, Uri zipkin)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(k => k.Listen(listen));
        builder.Services.AddRoutingCore();
        WebApplication server = builder.Build();
        ZipkinRelay relay = new(server, zipkin);
        server.MapPost("/v1/traces", relay.PassOnAsync);
        await server.StartAsync();
        return relay;
    }

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        _client.Dispose();
    }

    private static JsonObject Converted(JsonNode span, JsonNode resource)
    {
        long start = long.Parse((string)span["startTimeUnixNano"]!) / 1_000;
        return new JsonObject
        {
            ["traceId"] = (string)span["traceId"]!,
            ["id"] = (string)span["spanId"]!,
            ["parentId"] = (string?)span["parentSpanId"],
            ["name"] = (string)span["name"]!,
            ["timestamp"] = start,
            ["duration"] = (long.Parse((string)span["endTimeUnixNano"]!) / 1_000) - start,
            ["localEndpoint"] = new JsonObject { ["serviceName"] = (string)Attributes(resource)["service.name"]! },
            ["tags"] = Attributes(span),
        };
    }

    private static JsonObject Attributes(JsonNode owner) => new(owner["attributes"]!.AsArray()
        .Select(a => KeyValuePair.Create((string)a!["key"]!, (JsonNode?)a["value"]!.AsObject().Single().Value!.DeepClone())));

    private async Task PassOnAsync(HttpContext http)
    {
        Assert.Equal("application/json", http.Request.ContentType);
        JsonNode request = (await JsonNode.ParseAsync(http.Request.Body, cancellationToken: http.RequestAborted))!;
        JsonArray spans =
        [
            .. from source in request["resourceSpans"]!.AsArray()
               from scope in source!["scopeSpans"]!.AsArray()
               from span in scope!["spans"]!.AsArray()
               select Converted(span!, source["resource"]!),
        ];
        using StringContent content = new(spans.ToJsonString(), Encoding.UTF8, "application/json");
        using HttpResponseMessage reply = await _client.PostAsync(zipkin, content, http.RequestAborted);
        http.Response.StatusCode = reply.IsSuccessStatusCode ? StatusCodes.Status200OK : (int)reply.StatusCode;
    }
}
