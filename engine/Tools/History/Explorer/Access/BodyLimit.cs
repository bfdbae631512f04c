using Microsoft.AspNetCore.Http;

namespace Aurigraph.History.Explorer.Access;

/// <summary>Refuses requests that are too large, in a way that lets the client read the refusal. Most clients send their whole body before
/// they read. If the server closed the connection meanwhile, they would see only a reset, so the rest of the body is discarded.</summary>
internal static class BodyLimit
{
    /// <summary>The largest body that is served, in bytes.</summary>
    public const int BytesMax = 1_000_000;

    /// <summary>The largest body that is read to its end, in bytes. The web server closes the connection of a larger one.</summary>
    public const int DiscardedBytesMax = 50_000_000;

    private const int PieceBytes = 16_384;

    /// <summary>Passes a request on with its body in memory, or sets the status of its refusal.</summary>
    public static async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        using var body = new MemoryStream();
        if (await RefusalAsync(context, body).ConfigureAwait(false) is { } status)
        {
            context.Response.StatusCode = status;
            return;
        }
        body.Position = 0;
        context.Request.Body = body;
        await next(context).ConfigureAwait(false);
    }

    /// <summary>Reads the whole body, and keeps it as far as it fits. Returns the status of the refusal; null if there is none.</summary>
    private static async Task<int?> RefusalAsync(HttpContext context, MemoryStream kept)
    {
        byte[] piece = new byte[PieceBytes];
        long bytes = 0;
        try
        {
            while (await context.Request.Body.ReadAsync(piece, context.RequestAborted).ConfigureAwait(false) is > 0 and int count)
            {
                bytes += count;
                if (bytes <= BytesMax)
                    await kept.WriteAsync(piece.AsMemory(0, count), context.RequestAborted).ConfigureAwait(false);
            }
        }
        catch (BadHttpRequestException refused)
        {
            return refused.StatusCode;
        }
        return bytes > BytesMax ? StatusCodes.Status413PayloadTooLarge : null;
    }
}
