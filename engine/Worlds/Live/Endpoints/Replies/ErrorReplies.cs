using Aurigraph.Live.Endpoints.Connections;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>Answers every failed request with a JSON error. Clients never see the text of an exception.</summary>
internal sealed class ErrorReplies(RequestDelegate next, EndpointContext context)
{
    private const string RetryAfterSeconds = "1";

    /// <summary>The reply after an internal failure.</summary>
    public static Refusal Failure { get; } = new(StatusCodes.Status500InternalServerError, "the node failed to process the request",
        "report it with the time of the request; the cause is in the node's log");

    public async Task InvokeAsync(HttpContext http)
    {
        Refusal? refusal;
        try
        {
            await next(http).ConfigureAwait(false);
            refusal = OfStatus(http);
        }
        catch (RequestRefusedException e)
        {
            refusal = e.Refusal;
        }
        catch (BadHttpRequestException e)
        {
            context.Refusals.AddStatus(e.StatusCode);
            refusal = OfTransport(e.StatusCode);
        }
        catch (OperationCanceledException) when (http.RequestAborted.IsCancellationRequested)
        {
            return; // The client has gone.
        }
        catch (Exception e) when (e is ConnectionResetException or ConnectionAbortedException || GatedConnection.Of(http).IsClosed)
        {
            return; // The connection has ended, and the server has not marked the request yet.
        }
        catch (Exception e)
        {
            context.Report(e);
            refusal = Failure;
        }
        if (refusal is null)
            return;
        if (http.Response.HasStarted)
        {
            http.Abort(); // The client then sees that the reply is incomplete.
            return;
        }
        if (refusal.Status is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable)
            http.Response.Headers.RetryAfter = RetryAfterSeconds;
        if (refusal.Status == StatusCodes.Status401Unauthorized)
            http.Response.Headers.WWWAuthenticate = "Bearer";
        await JsonReply.SendAsync(http, refusal.Status, refusal.ToJson()).ConfigureAwait(false);
    }

    private static Refusal? OfStatus(HttpContext http) => http.Response switch
    {
        { HasStarted: true } => null,
        { StatusCode: StatusCodes.Status404NotFound } => new Refusal(StatusCodes.Status404NotFound, "there is nothing at this path",
            "a path below /q or /api/v11; docs/reference/api.md lists them"),
        { StatusCode: StatusCodes.Status405MethodNotAllowed } => new Refusal(StatusCodes.Status405MethodNotAllowed,
            "this path does not support this method", $"one of: {http.Response.Headers.Allow}"),
        _ => null,
    };

    private Refusal OfTransport(int status) => status switch
    {
        StatusCodes.Status413PayloadTooLarge =>
            new Refusal(status, "the body is too large", $"at most {context.Settings.BodyBytesMax} bytes"),
        StatusCodes.Status408RequestTimeout => new Refusal(status, "the body arrives too slowly", "send it without pauses"),
        _ => new Refusal(status, "the request is malformed", "a valid HTTP/1.1 request"),
    };
}
