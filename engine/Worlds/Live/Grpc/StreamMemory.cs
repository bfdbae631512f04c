using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using Aurigraph.Live.Endpoints;

namespace Aurigraph.Live.Grpc;

/// <summary>Charges a stream for the requests that it holds: the one that it works on, and the bytes that have arrived behind it.</summary>
/// <remarks>HTTP/2 lets every stream send a window ahead, and the node cannot take that permission back. Reserving the windows would
/// refuse idle streams, so this class looks at what has really arrived. If that does not fit, the stream takes no more requests, and its
/// further bytes are discarded while it delivers its results.</remarks>
internal sealed class StreamMemory : IAsyncDisposable
{
    /// <summary>The objects of an open call, with <see cref="SmallBytes"/> for requests; an estimate.</summary>
    public const int IdleBytes = 16_000;

    /// <summary>Requests within this many bytes always fit, so that busy streams cannot end a nearly idle one.</summary>
    private const int SmallBytes = 2_000;

    private static readonly TimeSpan Recount = TimeSpan.FromMilliseconds(20);

    private readonly StreamClaim _claim;
    private readonly PipeReader _body;
    private readonly int _messageBytesMax;
    private readonly ITimer _timer;
    private readonly CancellationTokenSource _disposed = new();

    // A pipe has one reader at a time. The timer may use it and the fields below only under this lock, while the stream is busy.
    private readonly Lock _gate = new();
    private bool _isBusy;
    private long _requestBytes;
    private Task? _discarding;

    private StreamMemory(StreamClaim claim, PipeReader body, EndpointSettings settings)
    {
        (_claim, _body, _messageBytesMax) = (claim, body, settings.BodyBytesMax);
        _timer = settings.Clock.CreateTimer(_ => CountArrivals(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Charges a new stream with the body of its request; null if not even an idle one fits.</summary>
    public static StreamMemory? TryOpen(StreamClaim claim, PipeReader body, EndpointSettings settings) =>
        claim.TryResize(IdleBytes, parsed: 0) ? new StreamMemory(claim, body, settings) : null;

    /// <summary>Releases the last request, waits for the next one or the end of the body, and charges what has come.</summary>
    /// <returns>Whether it fits. If not, the caller must never read the body again.</returns>
    public async ValueTask<bool> TryAdmitNextAsync(CancellationToken cancellation)
    {
        EndWork();
        if (_discarding is not null)
            return false;
        // A stream whose next request is already here keeps its memory, so that no other stream takes it meanwhile. A request that is
        // still arriving counts only for its connection, so that merely announcing one takes nothing from other streams.
        bool hasRead = _body.TryRead(out ReadResult read);
        long examined = 0;
        while (!hasRead || !IsWhole(read))
        {
            if (hasRead)
            {
                examined = read.Buffer.Length;
                _body.AdvanceTo(read.Buffer.Start, read.Buffer.End);
            }
            TryCharge(parsed: 0, buffered: 0);
            (read, hasRead) = (await _body.ReadAsync(cancellation).ConfigureAwait(false), true);
        }
        long message = Math.Min(AnnouncedBytes(read.Buffer), read.Buffer.Length);
        long buffered = read.Buffer.Length;
        // The server has given the client new credit for the examined bytes, and must not take that back.
        _body.AdvanceTo(read.Buffer.Start, read.Buffer.GetPosition(examined));
        // Parsing copies the message. The due times and places of its transactions take less than half as much again.
        long parsed = message + (message / 2);
        bool fits = TryCharge(parsed, buffered);
        _requestBytes = fits ? parsed : 0;
        if (!fits)
            Discard();
        return fits;
    }

    /// <summary>The admitted request has been read. Until the stream asks for the next, the bytes that pile up are counted.</summary>
    public void BeginWork()
    {
        lock (_gate)
        {
            _isBusy = true;
            _timer.Change(Recount, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Gives everything back. The server reuses the body afterwards, so nothing may still read it.</summary>
    public async ValueTask DisposeAsync()
    {
        EndWork();
        _claim.TryResize(0, parsed: 0);
        await _timer.DisposeAsync().ConfigureAwait(false);
        await _disposed.CancelAsync().ConfigureAwait(false);
        // Discarding ends with that cancellation, or because the client has gone.
        await (_discarding ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _disposed.Dispose();
    }

    /// <summary>The size of the next message; 0 while its prefix is incomplete.</summary>
    private static long AnnouncedBytes(ReadOnlySequence<byte> arrived)
    {
        if (arrived.Length < GrpcMessages.PrefixBytes)
            return 0;
        Span<byte> prefix = stackalloc byte[GrpcMessages.PrefixBytes];
        arrived.Slice(0, GrpcMessages.PrefixBytes).CopyTo(prefix);
        return BinaryPrimitives.ReadUInt32BigEndian(prefix[1..]);
    }

    private void EndWork()
    {
        lock (_gate)
        {
            _isBusy = false;
            _timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Whether gRPC can read the next message, or refuse it, without waiting. It refuses a large one unread.</summary>
    private bool IsWhole(ReadResult read)
    {
        long message = AnnouncedBytes(read.Buffer);
        return read.IsCompleted || read.IsCanceled || message > _messageBytesMax
            || read.Buffer.Length >= GrpcMessages.PrefixBytes + message;
    }

    private void CountArrivals()
    {
        lock (_gate)
        {
            if (!_isBusy || _discarding is not null)
                return;
            if (TryCharge(_requestBytes, BufferedBytes()))
                _timer.Change(Recount, Timeout.InfiniteTimeSpan);
            else
                Discard();
        }
    }

    private long BufferedBytes()
    {
        try
        {
            if (!_body.TryRead(out ReadResult read))
                return 0;
            long bytes = read.Buffer.Length;
            _body.AdvanceTo(read.Buffer.Start);
            return bytes;
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or InvalidOperationException)
        {
            // The client or a deadline has aborted the call, which learns that from its own token. On a timer, this would end the process.
            return 0;
        }
    }

    private bool TryCharge(long parsed, long buffered) => _claim.TryResize(IdleBytes + Math.Max(0, parsed + buffered - SmallBytes), parsed);

    private void Discard()
    {
        TryCharge(_requestBytes, buffered: 0);
        _discarding = Task.Run(() => _body.CopyToAsync(Stream.Null, _disposed.Token), _disposed.Token);
    }
}
