using System.Buffers.Binary;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Aurigraph.Live.Time;
using Aurigraph.Runs.Jobs;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts.Wire;

/// <summary>The connection between the coordinator of live runs and a worker, after <see cref="HostHandshake"/>. A frame is a length and
/// an <see cref="Envelope"/> as JSON.
/// <para>There is no queue: a sender waits for room in the socket. TCP carries the link over a cut, so nothing is lost or repeated. After
/// <see cref="HostState.Patience"/> without a frame, each side ends it. Thread-safe.</para></summary>
internal sealed class HostLink : IDisposable
{
    private const int FrameMax = 1 << 28;
    private const int TcpUserTimeout = 18;
    private const int TcpRtoMaxMs = 44;

    private readonly Socket _socket;
    private readonly Stream _stream;
    private readonly Lock _writing = new();
    private readonly Timer _watch;
    private readonly TaskCompletionSource<string> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _heard = MonotonicClock.Instance.Now.Nanoseconds;

    /// <summary>Takes over a socket and the stream on it.</summary>
    public HostLink(Socket socket, Stream stream)
    {
        (_socket, _stream) = (socket, stream);
        RepeatOften(socket);
        _watch = new Timer(_ => Watch(), null, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
    }

    /// <summary>Completes with why the link has ended, as a clause about the other side.</summary>
    public Task<string> Ended => _ended.Task;

    /// <summary>Time since the last frame.</summary>
    public Duration Silence => MonotonicClock.Instance.Now - new VirtualTime(Volatile.Read(ref _heard));

    /// <summary>Reads frames on a thread of its own, so that their times do not depend on the thread pool.</summary>
    /// <param name="take">Receives each message, when it arrived, and the silence before it.</param>
    public void Listen(Action<Envelope, VirtualTime, Duration> take) =>
        new Thread(() => Read(take)) { IsBackground = true, Name = "host link" }.Start();

    /// <summary>Sends a message. If the link has ended, it is dropped; <see cref="Ended"/> tells.</summary>
    public void Send(HostMessage message, long call = 0)
    {
        string json = JobJson.Write(new Envelope(call, message));
        byte[] frame = new byte[sizeof(int) + Encoding.UTF8.GetByteCount(json)];
        BinaryPrimitives.WriteInt32LittleEndian(frame, Encoding.UTF8.GetBytes(json, frame.AsSpan(sizeof(int))));
        try
        {
            lock (_writing)
                _stream.Write(frame);
        }
        catch (Exception problem) when (problem is IOException or ObjectDisposedException)
        {
            End(Cause());
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        End("the connection was closed");
        _watch.Dispose();
        lock (_writing)
            _stream.Dispose();
    }

    /// <summary>TCP doubles its pause after each lost packet. From Linux 6.15 on, the pause can be held at a second, so that a link is
    /// back soon after a cut.</summary>
    private static void RepeatOften(Socket socket)
    {
        if (!OperatingSystem.IsLinux())
            return;
        socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes((int)HostState.Patience.Milliseconds));
        if (Environment.OSVersion.Version >= new Version(6, 15))
            socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpRtoMaxMs, BitConverter.GetBytes(1_000));
    }

    private void Read(Action<Envelope, VirtualTime, Duration> take)
    {
        try
        {
            byte[] head = new byte[sizeof(int)];
            while (true)
            {
                _stream.ReadExactly(head);
                int length = BinaryPrimitives.ReadInt32LittleEndian(head);
                byte[] frame = length is > 0 and <= FrameMax ? new byte[length] : throw new JsonException($"a frame of {length} bytes");
                _stream.ReadExactly(frame);
                VirtualTime arrived = MonotonicClock.Instance.Now;
                Duration silence = arrived - new VirtualTime(Interlocked.Exchange(ref _heard, arrived.Nanoseconds));
                if (Handled(() => take(JobJson.Read<Envelope>(Encoding.UTF8.GetString(frame)), arrived, silence)) is { } problem)
                {
                    End($"what it sent could not be handled ({problem})");
                    return;
                }
            }
        }
        catch (Exception problem) when (problem is IOException or ObjectDisposedException or JsonException)
        {
            End(problem is JsonException ? $"it sent {problem.Message}" : Cause());
        }
    }

    private static string? Handled(Action action)
    {
        try
        {
            action();
            return null;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or JsonException or InvalidOperationException)
        {
            return problem.Message;
        }
    }

    private string Cause() => Silence.Seconds > HostState.Patience.Seconds - 2
        ? $"it did not answer for {NumberFormat.Span(HostState.Patience.Seconds)}" : "its connection has ended";

    private void Watch()
    {
        if (Silence >= HostState.Patience)
            End(Cause());
    }

    /// <summary>Closing the socket also ends a read or write that waits.</summary>
    private void End(string why)
    {
        if (_ended.TrySetResult(why))
            _socket.Dispose();
    }
}
