using System.Buffers;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>Sends JSON replies.</summary>
internal static class JsonReply
{
    private static readonly JsonWriterOptions Options = new() { Encoder = Escaping };
    private static readonly ThreadLocal<ArrayBufferWriter<byte>> Buffers = new(() => new ArrayBufferWriter<byte>());

    /// <summary>How the text in replies is escaped.</summary>
    public static JavaScriptEncoder Escaping => JavaScriptEncoder.UnsafeRelaxedJsonEscaping;

    /// <summary>Sends a short reply that must not be cached.</summary>
    public static Task SendAsync(HttpContext http, int status, JsonObject body) =>
        SendAsync(http, status, body, static (writer, value) => value.WriteTo(writer));

    /// <summary>The same without a tree of objects, for replies that are sent for each transaction.</summary>
    public static Task SendAsync<T>(HttpContext http, int status, T body, Action<Utf8JsonWriter, T> write)
    {
        ArrayBufferWriter<byte> buffer = Buffers.Value!;
        buffer.ResetWrittenCount();
        using (Utf8JsonWriter writer = new(buffer, Options))
            write(writer, body);
        SetHeaders(http.Response, status, buffer.WrittenCount);

        // While the client does not read, only the server's buffers hold the reply, and those are counted.
        http.Response.BodyWriter.Write(buffer.WrittenSpan);
        return http.Response.BodyWriter.FlushAsync(http.RequestAborted).AsTask();
    }

    /// <summary>Sets the headers of a reply with a length in bytes.</summary>
    public static void SetHeaders(HttpResponse response, int status, long length)
    {
        response.StatusCode = status;
        response.ContentType = "application/json; charset=utf-8";
        response.ContentLength = length;
        response.Headers.CacheControl = "no-store";
    }

    /// <summary>Formats a time for replies: UTC with milliseconds.</summary>
    public static string Text(DateTimeOffset time) =>
        string.Create(CultureInfo.InvariantCulture, $"{time.UtcDateTime:s}.{time.Millisecond:D3}Z");

    /// <summary>Rounds a number to three decimals.</summary>
    public static double Rounded(double value) => Math.Round(value, 3);

    /// <summary>Creates an object of counts, ordered by name.</summary>
    public static JsonObject Counts(IReadOnlyDictionary<string, long> counts) =>
        new(counts.OrderBy(c => c.Key, StringComparer.Ordinal).Select(c => KeyValuePair.Create(c.Key, (JsonNode?)c.Value)));

    /// <summary>Adds a member unless the value is null: values that are not measured are left out.</summary>
    public static JsonObject WithMeasured(this JsonObject body, string name, double? value)
    {
        if (value is { } measured)
            body[name] = Rounded(measured);
        return body;
    }

    /// <inheritdoc cref="WithMeasured(JsonObject, string, double?)"/>
    public static JsonObject WithKnown(this JsonObject body, string name, JsonNode? value)
    {
        if (value is not null)
            body[name] = value;
        return body;
    }
}
