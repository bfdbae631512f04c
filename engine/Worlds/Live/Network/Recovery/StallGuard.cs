using System.Net.Sockets;

namespace Aurigraph.Live.Network.Recovery;

/// <summary>Ends a connection whose packets get no answer from the other host for half an election timeout. TCP alone doubles its pauses,
/// so after a cut it stays silent for about as long again.
/// <para>The kernel keeps the time (<c>TCP_USER_TIMEOUT</c>), which wakes no thread. The other kernel answers even if its process is slow
/// or paused. But Linux also applies the limit to a receiver that merely does not read. So the limit is lifted while the bytes to send
/// may not fit into the receiver's window, and a timer watches for answers instead.</para></summary>
internal sealed class StallGuard : ITransport
{
    private const int TcpUserTimeout = 18;
    private const int TcpRtoMinUs = 45;

    /// <summary>A limit must leave time to repair a loss, even on a path that is long compared with the election timeout.</summary>
    private const int RoundTripsMin = 4;

    private static readonly TimeSpan LimitMin = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan KernelRepeatMin = TimeSpan.FromMilliseconds(200);

    private readonly Lock _gate = new();
    private readonly Socket _socket;
    private readonly ITransport _inner;
    private readonly TimeSpan _electionTimeout;
    private readonly TimeProvider _time;
    private TimeSpan _limit;
    private int _kernelLimitMs;

    /// <summary>Bytes that may be sent before the window is looked at again. Only the sender uses it.</summary>
    private long _room;

    /// <summary>Whether the timer watches instead of the kernel.</summary>
    private bool _isPolling;

    /// <summary>Whether a send that may not fit is in progress.</summary>
    private bool _isSending;

    private StallGuard(Socket socket, ITransport inner, TimeSpan electionTimeout, TimeProvider time) =>
        (_socket, _inner, _electionTimeout, _time) = (socket, inner, electionTimeout, time);

    /// <summary>Whether the timer has closed the connection.</summary>
    public bool HasGivenUp { get; private set; }

    /// <summary>Guards a transport over a connected socket. Other systems than Linux only get keep-alive probes.</summary>
    public static ITransport Over(Socket socket, ITransport transport, TimeSpan electionTimeout, TimeProvider time)
    {
        // Probes find a dead peer of an idle connection. Nothing waits for such a connection, and there are thousands, so they are rare.
        int idleSeconds = (int)Math.Clamp(10 * electionTimeout.TotalSeconds, 5, 3_600);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, idleSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 1);
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, optionValue: true);
        if (!OperatingSystem.IsLinux())
            return transport;
        RepeatSooner(socket, electionTimeout / 4);
        var guard = new StallGuard(socket, transport, electionTimeout, time);
        guard.Inspect(0);
        return guard;
    }

    /// <summary>Whether a connection ended because the other host did not answer, so that it may not know of the end.</summary>
    public static bool IsSilence(Exception? why) => (why as SocketException ?? why?.InnerException as SocketException)?.SocketErrorCode
        is SocketError.TimedOut or SocketError.HostUnreachable or SocketError.NetworkUnreachable;

    /// <inheritdoc/>
    public ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _inner.ReceiveAsync(buffer);

    /// <inheritdoc/>
    public ValueTask SendAsync(List<ArraySegment<byte>> pieces)
    {
        long bytes = 0;
        foreach (ArraySegment<byte> piece in pieces)
            bytes += piece.Count;
        _room -= bytes;
        return _room >= 0 || Inspect(bytes) ? _inner.SendAsync(pieces) : SendWatchedAsync(pieces);
    }

    /// <inheritdoc/>
    public void Dispose() => _inner.Dispose();

    /// <summary>The limit starts with the first repetition of a packet, which Linux sends after 200 to 400 ms unless it is told otherwise.
    /// That is longer than a short election timeout.</summary>
    private static void RepeatSooner(Socket socket, TimeSpan after)
    {
        if (after >= KernelRepeatMin || Environment.OSVersion.Version < new Version(6, 15))
            return;
        int microseconds = (int)Math.Max(after.TotalMicroseconds, LimitMin.TotalMicroseconds); // Above the 40 ms of a delayed answer.
        socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpRtoMinUs, BitConverter.GetBytes(microseconds));
    }

    /// <summary>Looks at the receiver's window, and returns whether bytes fit into it.</summary>
    private bool Inspect(long bytes)
    {
        lock (_gate)
        {
            var state = TcpState.Of(_socket);
            _limit = new TimeSpan(Math.Max(LimitMin.Ticks, Math.Max(_electionTimeout.Ticks / 2, state.RoundTrip.Ticks * RoundTripsMin)));
            _room = (Math.Max(0, state.Room) / 2) - bytes; // Half, because TLS adds bytes.
            if (_room >= 0 && !_isPolling)
                SetKernelLimit(_limit);
            return _room >= 0;
        }
    }

    private async ValueTask SendWatchedAsync(List<ArraySegment<byte>> pieces)
    {
        lock (_gate)
        {
            _isSending = true;
            SetKernelLimit(TimeSpan.Zero);
            if (!_isPolling)
                _ = PollAsync();
            _isPolling = true;
        }
        await _inner.SendAsync(pieces).ConfigureAwait(false);
        lock (_gate)
            _isSending = false;
    }

    /// <summary>Watches until everything has been sent, or the connection has ended.</summary>
    private async Task PollAsync()
    {
        try
        {
            // An answer takes a round trip, so only the second look in a row counts.
            for (int unanswered = 0; !HasGivenUp;)
            {
                await Task.Delay(_limit / 2, _time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
                lock (_gate)
                {
                    var state = TcpState.Of(_socket);
                    unanswered = state.IsUnanswered ? unanswered + 1 : 0;
                    HasGivenUp = unanswered > 1 && state.Silence >= _limit;
                    if (unanswered == 0 && state.Unsent == 0 && !_isSending)
                    {
                        _isPolling = false;
                        SetKernelLimit(_limit);
                        return;
                    }
                }
            }
            _socket.LingerState = new LingerOption(enable: true, seconds: 0); // Or the kernel would go on sending.
            Dispose();
        }
        catch (Exception ended) when (ended is ObjectDisposedException or SocketException)
        {
            Dispose(); // The receiving side reports the end.
        }
    }

    private void SetKernelLimit(TimeSpan limit)
    {
        int milliseconds = (int)Math.Min(int.MaxValue, limit.TotalMilliseconds);
        if (milliseconds != _kernelLimitMs)
            _socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes(milliseconds));
        _kernelLimitMs = milliseconds;
    }
}
