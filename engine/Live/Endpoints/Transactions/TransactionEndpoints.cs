using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Endpoints.Telemetry;
using Aurigraph.Live.Nodes;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Accepts transactions and reports their status. A reply of 202 is not an acknowledgement; only the status FINALIZED
/// is.</summary>
internal sealed class TransactionEndpoints(EndpointContext context)
{
    private const string Path = "/api/v11/transactions";
    private const int IdLength = 32;
    private const int RetryAfterSeconds = 1;

    public static void Map(RouteTable routes, EndpointContext context)
    {
        TransactionEndpoints endpoints = new(context);
        routes.MapPost(Path, endpoints.SubmitAsync);
        routes.MapGet(Path + "/{id}", endpoints.FindAsync);
    }

    private async Task SubmitAsync(HttpContext http)
    {
        NodeIdentity identity = context.View.Identity;
        if (!identity.Admits)
            throw new RequestRefusedException(NotAdmitting(identity));
        if (!IsAuthorized(http.Request))
        {
            http.Response.Headers.WWWAuthenticate = "Bearer";
            throw new RequestRefusedException(new Refusal(StatusCodes.Status401Unauthorized,
                "this node accepts transactions only with its token", "the header Authorization: Bearer TOKEN"));
        }
        byte[] transaction = await ReadAsync(http, identity).ConfigureAwait(false);
        using Activity? span = context.Traces.Begin(http.Request);
        string id = IdOf(transaction);
        GatedConnection.Hold(http, isHeld: true);
        SubmissionOutcome outcome = await OfferAsync(transaction, id, http).ConfigureAwait(false);
        GatedConnection.Hold(http, isHeld: false);
        SubmissionTraces.End(span, id, outcome.Rejection);

        if (outcome.Rejection is { } reason)
        {
            Refusal refusal = RejectionReplies.Of(reason);
            if (refusal.Status is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable)
                http.Response.Headers.RetryAfter = RetryAfterSeconds.ToString();
            await JsonReply.SendAsync(http, refusal.Status, refusal.ToJson()).ConfigureAwait(false);
            return;
        }
        string admitted = outcome.Id ?? throw new InvariantException("A transaction was admitted without an ID.");
        http.Response.Headers.Location = $"{Path}/{admitted}";
        await JsonReply.SendAsync(http, StatusCodes.Status202Accepted,
            TransactionReply.Pending(admitted, transaction, context.View.Find(admitted)?.AdmittedAt)).ConfigureAwait(false);
    }

    /// <summary>Compares the token of a request in constant time. Digests hide the length, too.</summary>
    private bool IsAuthorized(HttpRequest request) => context.Settings.Token is not { } token || CryptographicOperations.FixedTimeEquals(
        SHA256.HashData(Encoding.UTF8.GetBytes(request.Headers.Authorization.ToString())),
        SHA256.HashData(Encoding.UTF8.GetBytes($"Bearer {token}")));

    private async Task<SubmissionOutcome> OfferAsync(byte[] transaction, string id, HttpContext http)
    {
        CancellationToken aborted = http.RequestAborted;
        using CancellationTokenSource timeout = new(context.Settings.SubmissionTimeout, context.Settings.Clock);
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, aborted);
        try
        {
            return await context.View.SubmitAsync(transaction, ends.Token).WaitAsync(ends.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested && !aborted.IsCancellationRequested)
        {
            // A gateway learns from this header which node to ask.
            http.Response.Headers.Location = $"{Path}/{id}";
            throw new RequestRefusedException(new Refusal(StatusCodes.Status504GatewayTimeout,
                "the node neither admitted nor rejected the transaction in time",
                $"it may still have been admitted: check {Path}/{id} before you send another one", Reason: "timeout"));
        }
    }

    private async Task FindAsync(HttpContext http)
    {
        string id = ((string)http.Request.RouteValues["id"]!).ToLowerInvariant();
        if (id.Length != IdLength || !id.All(char.IsAsciiHexDigitLower))
            throw new RequestRefusedException(new Refusal(StatusCodes.Status400BadRequest,
                "this is not the ID of a transaction", "32 hexadecimal digits, as in the reply to the submission", "id"));
        (TransactionStatus? found, bool couldNotAsk) = await context.View.LookUpAsync(id, http.RequestAborted).ConfigureAwait(false);
        if (found is null && couldNotAsk)
            throw new RequestRefusedException(new Refusal(StatusCodes.Status503ServiceUnavailable,
                "this node does not know the transaction, and cannot ask Redis", "ask again later, or ask the node that admitted it"));
        TransactionStatus status = found ?? throw new RequestRefusedException(new Refusal(StatusCodes.Status404NotFound,
            "no transaction with this ID is known here",
            "the ID of a transaction submitted to this node; a node remembers the last 100,000 until it restarts", "id"));
        await JsonReply.SendAsync(http, StatusCodes.Status200OK, TransactionReply.Of(status)).ConfigureAwait(false);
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

    private static string IdOf(ReadOnlySpan<byte> transaction) => Convert.ToHexStringLower(SHA256.HashData(transaction))[..IdLength];

    private static Refusal NotAdmitting(NodeIdentity identity)
    {
        string[] others = [.. identity.Nodes.Where(n => n.Node.Role == NodeRole.Business).Select(n => n.Address).Take(8)];
        return new Refusal(StatusCodes.Status421MisdirectedRequest, "this node admits no transactions",
            others.Length == 0 ? "a node whose /api/v11/info says admits_transactions" : $"a business node: {string.Join(", ", others)}");
    }
}
