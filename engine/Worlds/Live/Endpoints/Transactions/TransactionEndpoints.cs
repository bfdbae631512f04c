using System.Text.Json;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Nodes;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Accepts transactions and reports their status. A reply of 202 is not an acknowledgement; only the status FINALIZED
/// is.</summary>
internal sealed class TransactionEndpoints(EndpointContext context)
{
    private const string Path = TransactionIntake.Path;

    public static void Map(RouteTable routes, EndpointContext context)
    {
        TransactionEndpoints endpoints = new(context);
        routes.MapPost(Path, endpoints.SubmitAsync);
        routes.MapGet(Path + "/{id}", endpoints.FindAsync);
    }

    private async Task SubmitAsync(HttpContext http)
    {
        byte[] transaction = [];
        KnownTransaction admitted;
        try
        {
            context.Intake.RequirePermission(http);
            transaction = await ReadAsync(http, context.View.Identity).ConfigureAwait(false);
            admitted = await context.Intake.SubmitAsync(transaction, http).ConfigureAwait(false);
        }
        catch (RequestRefusedException e)
        {
            AddHeaders(http.Response.Headers, e.Refusal, transaction);
            await context.Intake.SlowDownAsync(e.Refusal.Reason, http.RequestAborted).ConfigureAwait(false);
            throw;
        }
        http.Response.Headers.Location = $"{Path}/{admitted.Id}";
        await JsonReply.SendAsync(http, StatusCodes.Status202Accepted, admitted, TransactionReply.Write).ConfigureAwait(false);
    }

    private static void AddHeaders(IHeaderDictionary headers, Refusal refusal, byte[] transaction)
    {
        if (refusal.Status == StatusCodes.Status401Unauthorized)
            headers.WWWAuthenticate = "Bearer";
        else if (refusal.Status == StatusCodes.Status504GatewayTimeout)
            headers.Location = $"{Path}/{TransactionIntake.IdOf(transaction)}"; // A gateway learns from it which node to ask.
    }

    private async Task FindAsync(HttpContext http)
    {
        string id = (string)http.Request.RouteValues["id"]!;
        KnownTransaction known = await context.Intake.FindAsync(id, http.RequestAborted).ConfigureAwait(false);
        await JsonReply.SendAsync(http, StatusCodes.Status200OK, known, TransactionReply.Write).ConfigureAwait(false);
    }

    private static async Task<byte[]> ReadAsync(HttpContext http, NodeIdentity identity)
    {
        if (!http.Request.HasJsonContentType())
            throw new RequestRefusedException(new Refusal(StatusCodes.Status415UnsupportedMediaType,
                "the body is not declared as JSON", "the header Content-Type: application/json"));
        try
        {
            using JsonDocument body = await JsonDocument.ParseAsync(http.Request.Body,
                new JsonDocumentOptions { AllowDuplicateProperties = false, MaxDepth = 8 }, http.RequestAborted).ConfigureAwait(false);
            return SubmissionBody.Read(body.RootElement, identity);
        }
        catch (InvalidOperationException)
        {
            // The JSON reader checks the characters of a text only when the text is read.
            throw new RequestRefusedException(new Refusal(StatusCodes.Status400BadRequest,
                "the body contains text that is not valid Unicode", "one JSON object in UTF-8"));
        }
        catch (JsonException e)
        {
            throw new RequestRefusedException(new Refusal(StatusCodes.Status400BadRequest,
                $"the body is not JSON, or has a duplicate field, at line {e.LineNumber + 1}, byte {e.BytePositionInLine + 1}",
                "one JSON object"));
        }
    }
}
