using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using Aurigraph.Live.Endpoints;
using Aurigraph.Worlds.Intake;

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

    /// <summary>A message of gRPC begins with a flag and its length.</summary>
    private const int PrefixBytes = 1 + sizeof(uint);

    private static readonly TimeSpan Recount = TimeSpan.FromMilliseconds(20);

    private readonly CallMemory _memory;
    private readonly PipeReader _body;
    private readonly int _messageBytesMax;
    private readonly ITimer _timer;
    private readonly CancellationTokenSource _disposed = new();

    // A pipe has one reader at a time. The timer may use it and the fields below only under this lock, while the stream is busy.
    private readonly Lock _gate = new();
    private bool _isBusy;
    private long _charged = IdleBytes;
    private long _requestBytes;
    private Task? _discarding;

    private StreamMemory(CallMemory memory, PipeReader body, EndpointSettings settings)
    {
        (_memory, _body, _messageBytesMax) = (memory, body, settings.BodyBytesMax);
        _timer = settings.Clock.CreateTimer(_ => CountArrivals(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Charges a new stream with the body of its request; null if not even an idle one fits.</summary>
    public static StreamMemory? TryOpen(CallMemory memory, PipeReader body, EndpointSettings settings) =>
        memory.TryOpenStream(IdleBytes) ? new StreamMemory(memory, body, settings) : null;

    /// <summary>Releases the last request, waits for the start of the next one or the end of the body, and charges what comes.</summary>
    /// <returns>Whether it fits. If not, the caller must never read the body again.</returns>
    public async ValueTask<bool> TryAdmitNextAsync(CancellationToken cancellation)
    {
        EndWork();
        if (_discarding is not null)
            return false;
        // A stream whose next request is already here keeps its memory, so that no other stream takes it meanwhile.
        if (!_body.TryRead(out ReadResult read))
        {
            TryCharge(0);
            read = await _body.ReadAsync(cancellation).ConfigureAwait(false);
        }
        long message = AnnouncedBytes(read.Buffer);
        long buffered = Math.Max(message, read.Buffer.Length);
        _body.AdvanceTo(read.Buffer.Start);
        // Parsing copies the message. The due times and places of its transactions take less than half as much again.
        long parsed = message + (message / 2);
        bool fits = TryCharge(parsed + buffered);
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
        _memory.TryResizeStream(-_charged);
        await _timer.DisposeAsync().ConfigureAwait(false);
        await _disposed.CancelAsync().ConfigureAwait(false);
        // Discarding ends with that cancellation, or because the client has gone.
        await (_discarding ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _disposed.Dispose();
    }

    private void EndWork()
    {
        lock (_gate)
        {
            _isBusy = false;
            _timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>The size of the next message, or the largest size if its prefix is incomplete. gRPC refuses larger ones unread.</summary>
    private long AnnouncedBytes(ReadOnlySequence<byte> arrived)
    {
        if (arrived.Length < PrefixBytes)
            return arrived.IsEmpty ? 0 : _messageBytesMax;
        Span<byte> prefix = stackalloc byte[PrefixBytes];
        arrived.Slice(0, PrefixBytes).CopyTo(prefix);
        return Math.Min(BinaryPrimitives.ReadUInt32BigEndian(prefix[1..]), _messageBytesMax);
    }

    private void CountArrivals()
    {
        lock (_gate)
        {
            if (!_isBusy || _discarding is not null)
                return;
            if (TryCharge(_requestBytes + BufferedBytes()))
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

    private bool TryCharge(long requestBytes)
    {
        long wanted = IdleBytes + Math.Max(0, requestBytes - SmallBytes);
        if (wanted != _charged && !_memory.TryResizeStream(wanted - _charged))
            return false;
        _charged = wanted;
        return true;
    }

    private void Discard()
    {
        TryCharge(_requestBytes);
        _discarding = Task.Run(() => _body.CopyToAsync(Stream.Null, _disposed.Token), _disposed.Token);
    }
}
