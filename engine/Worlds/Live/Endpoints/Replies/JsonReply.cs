using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>Sends JSON replies.</summary>
internal static class JsonReply
{
    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Sends a reply that must not be cached.</summary>
    public static async Task SendAsync(HttpContext http, int status, JsonObject body)
    {
        using MemoryStream buffer = new();
        using (Utf8JsonWriter writer = new(buffer, Options))
            body.WriteTo(writer);
        http.Response.StatusCode = status;
        http.Response.ContentType = "application/json; charset=utf-8";
        http.Response.ContentLength = buffer.Length;
        http.Response.Headers.CacheControl = "no-store";
        await http.Response.Body.WriteAsync(buffer.GetBuffer().AsMemory(0, (int)buffer.Length), http.RequestAborted).ConfigureAwait(false);
    }

    /// <summary>Formats a time for replies: UTC with milliseconds.</summary>
    public static string Text(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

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
