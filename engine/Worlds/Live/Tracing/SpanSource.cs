using System.Buffers;
using System.Diagnostics;
using System.Text.Json;
using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Tracing;

/// <summary>A node as the source of spans. Encodes them in the JSON form of OTLP. The SDK of OpenTelemetry cannot give a span the ID that
/// other nodes expect of their parent.</summary>
/// <param name="Node">The node, which is the service of its spans.</param>
/// <param name="Cluster">Name of the cluster.</param>
/// <param name="Version">Version of the program.</param>
internal sealed record SpanSource(NodeId Node, string Cluster, string Version)
{
    private const int InternalKind = 1;
    private const int ServerKind = 2;

    /// <summary>Returns the body of a request to <c>/v1/traces</c>.</summary>
    public ReadOnlyMemory<byte> Encode(IEnumerable<BatchSpan> spans)
    {
        long toUnix = ((DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick)
            - MonotonicClock.Instance.Now.Nanoseconds;
        ArrayBufferWriter<byte> body = new();
        using Utf8JsonWriter json = new(body);
        json.WriteStartObject();
        json.WriteStartArray("resourceSpans");
        json.WriteStartObject();
        json.WriteStartObject("resource");
        json.WriteStartArray("attributes");
        Attribute(json, "service.name", Node.ToString());
        Attribute(json, "service.namespace", Cluster);
        Attribute(json, "service.version", Version);
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteStartArray("scopeSpans");
        json.WriteStartObject();
        json.WriteStartObject("scope");
        json.WriteString("name", "Aurigraph.Live");
        json.WriteEndObject();
        json.WriteStartArray("spans");
        foreach (BatchSpan span in spans)
            Write(json, span, toUnix);
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteEndArray();
        json.WriteEndObject();
        json.Flush();
        return body.WrittenMemory;
    }

    private static void Write(Utf8JsonWriter json, BatchSpan span, long toUnix)
    {
        var trace = BatchTrace.Of(span.Batch);
        bool isRoot = span.Name == BatchSpan.Root;
        json.WriteStartObject();
        json.WriteString("traceId", trace.TraceId);
        json.WriteString("spanId", isRoot ? trace.RootId : ActivitySpanId.CreateRandom().ToHexString());
        if (!isRoot)
            json.WriteString("parentSpanId", trace.RootId);
        json.WriteString("name", span.Name);
        json.WriteNumber("kind", isRoot ? ServerKind : InternalKind);
        json.WriteString("startTimeUnixNano", (span.Start.Nanoseconds + toUnix).ToString());
        json.WriteString("endTimeUnixNano", (span.End.Nanoseconds + toUnix).ToString());
        json.WriteStartArray("attributes");
        Attribute(json, "aurigraph.batch", span.Batch.Id.ToString());
        if (span.Index is { } index)
            Attribute(json, "aurigraph.index", index.Value.ToString(), "intValue");
        if (span.Transaction is { } transaction)
        {
            Attribute(json, "aurigraph.transaction", transaction);
            Attribute(json, "aurigraph.transactions", span.Batch.Count.ToString(), "intValue");
        }
        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>Numbers of 64 bits are text in this format.</summary>
    private static void Attribute(Utf8JsonWriter json, string key, string value, string kind = "stringValue")
    {
        json.WriteStartObject();
        json.WriteString("key", key);
        json.WriteStartObject("value");
        json.WriteString(kind, value);
        json.WriteEndObject();
        json.WriteEndObject();
    }
}
