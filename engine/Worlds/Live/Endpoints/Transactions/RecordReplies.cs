using Aurigraph.Applications.Records;
using Aurigraph.Live.Endpoints.Replies;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Bounds the records that are on their way to clients. A short request can ask for a large value, and a slow client keeps that
/// value in memory. Thread-safe.</summary>
internal sealed class RecordReplies
{
    /// <summary>The values of all open replies take at most so many bytes, if each is as large as it can be.</summary>
    private const int BytesMax = 8 << 20;

    private int _open;

    /// <summary>Takes room for one reply, until the result is disposed of.</summary>
    /// <param name="limits">The limits of the application; the same in every call.</param>
    /// <exception cref="RequestRefusedException">There is no room.</exception>
    public IDisposable Open(RecordLimits limits)
    {
        int openMax = BytesMax / Math.Max(1, limits.ValueBytesMax);
        if (Interlocked.Increment(ref _open) <= openMax)
            return new Room(this);
        Interlocked.Decrement(ref _open);
        throw new RequestRefusedException(new Refusal(StatusCodes.Status503ServiceUnavailable,
            $"the node is answering {openMax} requests for records already", "ask again later, or ask another node"));
    }

    private sealed class Room(RecordReplies replies) : IDisposable
    {
        public void Dispose() => Interlocked.Decrement(ref replies._open);
    }
}
