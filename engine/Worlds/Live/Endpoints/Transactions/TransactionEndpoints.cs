using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using Aurigraph.Live.Endpoints.Connections;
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
            transaction = await ReadAsync(http).ConfigureAwait(false);
            using GatedConnection.Charged submitted = GatedConnection.Of(http).Charge(transaction.Length);
            admitted = await context.Intake.SubmitAsync(transaction, http).ConfigureAwait(false);
        }
        catch (RequestRefusedException e)
        {
            AddHeaders(http.Response.Headers, e.Refusal, transaction);
            using GatedConnection.Charged refused = GatedConnection.Of(http).Charge(transaction.Length);
            await context.Intake.SlowDownAsync(e.Refusal.Reason, http.RequestAborted).ConfigureAwait(false);
            throw;
        }
        http.Response.Headers.Location = $"{Path}/{admitted.Id}";
        await JsonReply.SendAsync(http, StatusCodes.Status202Accepted, admitted, TransactionReply.Write).ConfigureAwait(false);
    }

    private static void AddHeaders(IHeaderDictionary headers, Refusal refusal, byte[] transaction)
    {
        if (refusal.Status == StatusCodes.Status504GatewayTimeout)
            headers.Location = $"{Path}/{TransactionIntake.IdOf(transaction)}"; // A gateway learns from it which node to ask.
    }

    private async Task FindAsync(HttpContext http)
    {
        string id = (string)http.Request.RouteValues["id"]!;
        KnownTransaction known = await context.Intake.FindAsync(id, http.RequestAborted).ConfigureAwait(false);
        await JsonReply.SendAsync(http, StatusCodes.Status200OK, known, TransactionReply.Write).ConfigureAwait(false);
    }

    /// <summary>The body waits in the server's buffers, which are counted. The server discards any rest of it.</summary>
    private async Task<byte[]> ReadAsync(HttpContext http)
    {
        if (!http.Request.HasJsonContentType())
            throw new RequestRefusedException(new Refusal(StatusCodes.Status415UnsupportedMediaType,
                "the body is not declared as JSON", "the header Content-Type: application/json"));
        int bytesMax = context.Settings.BodyBytesMax;
        if (http.Request.ContentLength > bytesMax)
            throw TooLarge();
        PipeReader body = http.Request.BodyReader;
        ReadResult read = await body.ReadAsync(http.RequestAborted).ConfigureAwait(false);
        while (!read.IsCompleted && read.Buffer.Length <= bytesMax)
        {
            // The buffers of a socket count only for its port, which would not tell the gate whose they are.
            using GatedConnection.Charged unfinished = GatedConnection.Of(http).Charge(read.Buffer.Length);
            body.AdvanceTo(read.Buffer.Start, read.Buffer.End);
            read = await body.ReadAsync(http.RequestAborted).ConfigureAwait(false);
        }
        try
        {
            return read.Buffer.Length > bytesMax ? throw TooLarge() : Parse(read.Buffer, context.View.Identity);
        }
        finally
        {
            body.AdvanceTo(read.Buffer.End);
        }
    }

    private static BadHttpRequestException TooLarge() => new("The body is too large.", StatusCodes.Status413PayloadTooLarge);

    private static byte[] Parse(ReadOnlySequence<byte> text, NodeIdentity identity)
    {
        SequenceReader<byte> reader = new(text);
        reader.IsNext(Encoding.UTF8.Preamble, advancePast: true); // Some programs of Windows begin with a byte order mark.
        try
        {
            using var body = JsonDocument.Parse(reader.UnreadSequence, new() { AllowDuplicateProperties = false, MaxDepth = 8 });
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
