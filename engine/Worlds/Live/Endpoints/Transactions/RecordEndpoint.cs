using System.Text;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Aurigraph.Applications.Records;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Node.Records;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Returns the value of a record, unless this node is cut off or behind. The key is in the query, because servers and gateways
/// rewrite a path that has slashes or dots.</summary>
internal sealed class RecordEndpoint(EndpointContext context)
{
    private const string Field = "key";

    public static void Map(RouteTable routes, EndpointContext context) =>
        routes.MapGet("/api/v11/records", new RecordEndpoint(context).SendAsync);

    /// <summary>Asks the ledger for a record, for HTTP and for gRPC.</summary>
    /// <exception cref="RequestRefusedException">The key is not valid, or the node keeps no records or cannot show them now.</exception>
    public static Task<RecordReading> ReadAsync(EndpointContext node, string key, HttpContext http)
    {
        if (!RecordKeys.IsValid(key))
            throw TransactionBytes.Wrong(Field, "this is not a key", RecordKeys.Rule);
        if (!node.View.Identity.Calls.Records.HasRecords)
            throw new RequestRefusedException(
                new Refusal(StatusCodes.Status404NotFound, "this network keeps no records", "a network whose application has records"));
        http.Response.RegisterForDispose(node.RecordReplies.Open(node.View.Identity.Calls.Records));
        return LedgerQuestions.AskAsync<RecordReading>(node, (queries, answer) => queries.AskForRecord(key, answer), http.RequestAborted);
    }

    private async Task SendAsync(HttpContext http)
    {
        if (http.Request.Query[Field] is not [{ } key])
            throw TransactionBytes.Wrong(Field, "it is missing or repeated", "one percent-encoded key, as in ?key=asset%2F7");
        RecordReading reading = await ReadAsync(context, key, http).ConfigureAwait(false);
        JsonObject reply = new() { [Field] = key, ["exists"] = reading.Value is not null };
        if (reading.Value is { } value)
        {
            reply["value"] = Convert.ToBase64String(value.Span);
            reply.WithKnown("text", Utf8.IsValid(value.Span) ? Encoding.UTF8.GetString(value.Span) : null);
        }
        reply["lastApplied"] = reading.Applied.Value;
        await JsonReply.SendAsync(http, StatusCodes.Status200OK, reply).ConfigureAwait(false);
    }
}
