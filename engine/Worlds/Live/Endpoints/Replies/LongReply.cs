using System.Buffers;
using System.IO.Pipelines;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>Sends a reply that may be long, a piece at a time. Each piece is encoded only when the client has taken the one before, so the
/// server never holds more than one.</summary>
internal static class LongReply
{
    /// <summary>The size of a piece: one frame of HTTP/2, and one record of TLS.</summary>
    public const int PieceBytes = 16 << 10;

    /// <summary>Every encoding can go on with this much room.</summary>
    private const int StepBytesMin = 16;

    /// <summary>Sends the body of a reply whose headers are set.</summary>
    /// <exception cref="OperationCanceledException">The client has gone.</exception>
    public static async Task SendAsync(HttpContext http, IEnumerable<ReplyPart> parts)
    {
        await http.Response.StartAsync(http.RequestAborted).ConfigureAwait(false);
        PipeWriter client = http.Response.BodyWriter;
        ReplyPace pace = new(GatedConnection.Of(http));
        int unsent = 0;
        foreach (ReplyPart part in parts)
        {
            for (ReadOnlyMemory<byte> rest = part.Bytes; !rest.IsEmpty;)
            {
                (int read, int written) = Encode(part, rest.Span, client, PieceBytes - unsent);
                (rest, unsent) = (rest[read..], unsent + written);
                if (unsent + StepBytesMin <= PieceBytes)
                    continue;
                await pace.FollowAsync(FlushAsync(http), unsent).ConfigureAwait(false);
                unsent = 0;
                await Task.Yield(); // A fast client must not keep the thread from other requests.
            }
        }
        // A reply of gRPC sends its rest together with its trailers, which saves a system call.
        if (!HttpProtocol.IsHttp2(http.Request.Protocol))
            await pace.FollowAsync(FlushAsync(http), unsent).ConfigureAwait(false);
    }

    private static (int Read, int Written) Encode(ReplyPart part, ReadOnlySpan<byte> rest, PipeWriter client, int room)
    {
        Span<byte> buffer = client.GetSpan(StepBytesMin);
        if (part.Encode(rest, buffer[..Math.Min(buffer.Length, room)], out int read, out int written) == OperationStatus.InvalidData
            || read == 0)
            throw new InvariantException("A part of a reply cannot be encoded.");
        client.Advance(written);
        return (read, written);
    }

    /// <summary>The server takes any number of bytes for a client that has gone, and drops them.</summary>
    private static async Task FlushAsync(HttpContext http)
    {
        await http.Response.BodyWriter.FlushAsync(http.RequestAborted).ConfigureAwait(false);
        http.RequestAborted.ThrowIfCancellationRequested();
    }
}
