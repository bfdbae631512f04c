using System.Net;
using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.CommandLine.Tests.Live.Tracing;

/// <summary>Decodes the OTLP of nodes, and posts the spans to the Zipkin port of a Jaeger that has no OTLP receiver.</summary>
internal sealed class ZipkinRelay(Uri zipkin) : IAsyncDisposable
{
    private readonly HttpClient _client = new();
    private SpanReceiver? _receiver;

    public static async Task<ZipkinRelay> StartAsync(IPEndPoint listen, Uri zipkin)
    {
        ZipkinRelay relay = new(zipkin);
        relay._receiver = await SpanReceiver.StartAsync(relay.PassOnAsync, listen.Port);
        return relay;
    }

    public async ValueTask DisposeAsync()
    {
        if (_receiver is not null)
            await _receiver.DisposeAsync();
        _client.Dispose();
    }

    private static JsonObject Converted(SentSpan span) => new()
    {
        ["traceId"] = span.TraceId,
        ["id"] = span.Id,
        ["parentId"] = span.Parent,
        ["name"] = span.Name,
        ["timestamp"] = span.Start / 1_000,
        ["duration"] = (span.End / 1_000) - (span.Start / 1_000),
        ["localEndpoint"] = new JsonObject { ["serviceName"] = (string)span.Resource["service.name"] },
        ["tags"] = new JsonObject(span.Attributes.Select(a => KeyValuePair.Create(a.Key, (JsonNode?)$"{a.Value}"))),
    };

    private async Task PassOnAsync(List<SentSpan> spans, HttpResponse response)
    {
        JsonArray converted = [.. spans.Select(Converted)];
        using StringContent content = new(converted.ToJsonString(), Encoding.UTF8, "application/json");
        using HttpResponseMessage reply = await _client.PostAsync(zipkin, content, response.HttpContext.RequestAborted);
        response.StatusCode = reply.IsSuccessStatusCode ? StatusCodes.Status200OK : (int)reply.StatusCode;
    }
}
