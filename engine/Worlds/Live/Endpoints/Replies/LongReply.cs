using System.Buffers;
using System.IO.Pipelines;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>Sends a reply that may be long, a piece at a time. Each piece is encoded only when the client has taken the one before, so the
/// server never holds more than one.</summary>
internal sealed class LongReply
{
    /// <summary>The size of a piece: one frame of HTTP/2, and one record of TLS.</summary>
    public const int PieceBytes = 16 << 10;

    /// <summary>Every encoding can go on with this much room.</summary>
    private const int StepBytesMin = 16;

    /// <summary>All replies of a process take turns with their further pieces. So fast readers keep only one thread busy, and neither
    /// short requests nor the ledger have to wait for them.</summary>
    private static readonly SemaphoreSlim Turn = new(1);

    private readonly HttpContext _http;
    private readonly GatedConnection _connection;
    private readonly Queue<ReplyPart> _parts;

    /// <summary>The bytes of the first part that have been encoded.</summary>
    private int _offset;

    private LongReply(HttpContext http, IEnumerable<ReplyPart> parts) =>
        (_http, _connection, _parts) = (http, GatedConnection.Of(http), new(parts.Where(part => !part.Bytes.IsEmpty)));

    /// <summary>Sends the body of a reply whose headers are set.</summary>
    /// <exception cref="OperationCanceledException">The client has gone.</exception>
    public static async Task SendAsync(HttpContext http, IEnumerable<ReplyPart> parts)
    {
        await http.Response.StartAsync(http.RequestAborted).ConfigureAwait(false);
        LongReply reply = new(http, parts);
        await reply.SendPieceAsync().ConfigureAwait(false);
        while (reply._parts.Count > 0)
        {
            // The server would take any number of bytes for a client that has gone, and drop them.
            await Turn.WaitAsync(http.RequestAborted).ConfigureAwait(false);
            Task taken;
            try
            {
                taken = reply.SendPieceAsync();
            }
            finally
            {
                Turn.Release();
            }
            await taken.ConfigureAwait(false);
        }
    }

    /// <summary>Encodes and writes a piece at once. The result completes when the client has taken it.</summary>
    private Task SendPieceAsync()
    {
        PipeWriter client = _http.Response.BodyWriter;
        int bytes = 0;
        while (_parts.Count > 0 && bytes + StepBytesMin <= PieceBytes)
            bytes += Encode(client, PieceBytes - bytes);
        // gRPC sends the last piece together with its trailers, which saves a system call.
        if (_parts.Count == 0 && HttpProtocol.IsHttp2(_http.Request.Protocol))
            return Task.CompletedTask;
        return _connection.FollowAsync(client.FlushAsync(_http.RequestAborted).AsTask(), bytes);
    }

    /// <summary>Encodes into the server's next buffer, and returns the number of bytes written.</summary>
    private int Encode(PipeWriter client, int room)
    {
        ReplyPart part = _parts.Peek();
        Span<byte> buffer = client.GetSpan(StepBytesMin);
        buffer = buffer[..Math.Min(buffer.Length, room)];
        if (part.Encode(part.Bytes.Span[_offset..], buffer, out int read, out int written) == OperationStatus.InvalidData || read == 0)
            throw new InvariantException("A part of a reply cannot be encoded.");
        client.Advance(written);
        _offset += read;
        if (_offset == part.Bytes.Length)
        {
            _parts.Dequeue();
            _offset = 0;
        }
        return written;
    }
}
