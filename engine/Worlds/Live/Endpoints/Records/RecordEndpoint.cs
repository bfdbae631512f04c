using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Node.Records;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Records;

/// <summary>Returns the value of a record, unless this node is cut off or behind. The key is in the query, because servers and gateways
/// rewrite a path that has slashes or dots.</summary>
internal static class RecordEndpoint
{
    public static void Map(RouteTable routes, EndpointContext context) => routes.MapGet("/api/v11/records", http =>
    {
        if (http.Request.Query[RecordReader.Field] is not [{ } key])
            throw TransactionBytes.Wrong(RecordReader.Field, "it is missing or repeated", "one percent-encoded key, as in ?key=asset%2F7");
        return context.Records.ReadAsync(key, http, reading => SendAsync(http, [.. JsonOf(key, reading)]));
    });

    /// <summary>The JSON of a reading. A value may take eight times its size there, so that text never exists as a whole.</summary>
    internal static IEnumerable<ReplyPart> JsonOf(string key, RecordReading reading)
    {
        yield return ReplyPart.Plain("{\"key\":\"");
        yield return ReplyPart.Escaped(Encoding.UTF8.GetBytes(key));
        if (reading.Value is { } value)
        {
            yield return ReplyPart.Plain("\",\"exists\":true,\"value\":\"");
            yield return ReplyPart.InBase64(value);
            if (Utf8.IsValid(value.Span))
            {
                yield return ReplyPart.Plain("\",\"text\":\"");
                yield return ReplyPart.Escaped(value);
            }
        }
        string closing = reading.Value is null ? "\",\"exists\":false" : "\"";
        yield return ReplyPart.Plain(string.Create(CultureInfo.InvariantCulture, $"{closing},\"lastApplied\":{reading.Applied.Value}}}"));
    }

    private static Task SendAsync(HttpContext http, ReplyPart[] parts)
    {
        JsonReply.SetHeaders(http.Response, StatusCodes.Status200OK, parts.Sum(part => part.Length));
        return LongReply.SendAsync(http, parts);
    }
}
