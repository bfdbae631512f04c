using System.Net.Sockets;
using System.Threading.Tasks.Sources;
using Akka.Dispatch;
using Aurigraph.Live.Threads;

namespace Aurigraph.Live.Network;

/// <summary>A plain TCP connection that the loop of a node reads. Each read waits for its turn on the loop, so a fast sender cannot keep
/// the actors from running, nor fill their mailboxes.
/// <para>At first the reader continues on the thread pool: a stranger costs the loop no more than a read.</para></summary>
internal sealed class LoopTransport : ITransport, IValueTaskSource<int>, IRunnable
{
    private readonly Socket _socket;
    private readonly SocketTransport _sender;
    private readonly EventLoop _loop;
    private readonly Lock _gate = new();
    private ManualResetValueTaskSourceCore<int> _read = new() { RunContinuationsAsynchronously = true };
    private Memory<byte> _buffer;
    private long? _key;
    private bool _isReading;

    // The loop is told of new bytes only once, so this stays set until a read has emptied the socket.
    private bool _mayHaveBytes;
    private bool _hasEnded;
    private bool _isClosed;

    /// <summary>Takes over a socket on which nobody has waited yet; the runtime would watch it too.</summary>
    /// <param name="socket">The socket. It is closed with the transport.</param>
    /// <param name="loop">A loop that can watch sockets.</param>
    public LoopTransport(Socket socket, EventLoop loop) => (_socket, _sender, _loop) = (socket, new SocketTransport(socket), loop);

    /// <summary>Lets the reader continue on the loop from now on. Call it between two reads.</summary>
    public void ContinueOnLoop() => _read.RunContinuationsAsynchronously = false;

    /// <inheritdoc/>
    public ValueTask<int> ReceiveAsync(Memory<byte> buffer)
    {
        bool isDue;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            _key ??= Watch();
            _read.Reset();
            (_buffer, _isReading, isDue) = (buffer, true, _mayHaveBytes);
        }
        var read = new ValueTask<int>(this, _read.Version);
        if (isDue)
            _loop.Post(this);
        return read;
    }

    /// <inheritdoc/>
    public ValueTask SendAsync(List<ArraySegment<byte>> pieces) => _sender.SendAsync(pieces);

    /// <summary>Closes the socket, and ends a read that waits.</summary>
    public void Dispose()
    {
        bool wasReading;
        lock (_gate)
        {
            (wasReading, _isReading, _isClosed) = (_isReading, false, true);
            if (_key is { } key)
                _loop.Sockets!.Forget(key);
        }
        _sender.Dispose();
        if (!wasReading)
            return;
        _read.RunContinuationsAsynchronously = true; // The caller may hold locks.
        _read.SetException(new ObjectDisposedException(nameof(LoopTransport), "The connection was closed."));
    }

    /// <summary>Completes the read that waits, if the socket has something for it. Only the loop calls it.</summary>
    public void Run()
    {
        int count;
        SocketError error;
        lock (_gate)
        {
            if (!_isReading || !_mayHaveBytes)
                return;
            count = _socket.Receive(_buffer.Span, SocketFlags.None, out error);
            // A read that does not fill its buffer has emptied the socket. Only the end of the stream may still be behind it.
            _mayHaveBytes = _hasEnded || count == _buffer.Length;
            if (error == SocketError.WouldBlock)
                return;
            (_buffer, _isReading) = (default, false);
        }
        if (error == SocketError.Success)
            _read.SetResult(count);
        else
            _read.SetException(new SocketException((int)error));
    }

    void IThreadPoolWorkItem.Execute() => Run();

    int IValueTaskSource<int>.GetResult(short token) => _read.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource<int>.GetStatus(short token) => _read.GetStatus(token);

    void IValueTaskSource<int>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _read.OnCompleted(continuation, state, token, flags);

    private long Watch()
    {
        _socket.Blocking = false;
        return _loop.Sockets!.Watch(_socket, OnNews);
    }

    private void OnNews(bool hasEnded)
    {
        lock (_gate)
            (_mayHaveBytes, _hasEnded) = (true, _hasEnded || hasEnded);
        Run();
    }
}
