using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Aurigraph.Units;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Live.Threads;

/// <summary>Waits for sockets, a timer and other threads in one system call (Linux: epoll(7), timerfd_create(2), eventfd(2)).
/// <para>Everything is edge-triggered. The timer and the wake-up counter are therefore never read, and the reader of a socket must
/// remember that it has left bytes unread.</para></summary>
internal sealed partial class Epoll : IWaiter
{
    // These values are the same on x86-64 and arm64. The size of an event is not: only x86-64 packs it.
    private const int CloseOnExec = 0x80000;
    private const int ClockMonotonic = 1;
    private const int AbsoluteTime = 1;
    private const int Add = 1;
    private const int Interrupted = 4;
    private const uint Readable = 0x1;
    private const uint Ended = 0x8 | 0x10 | 0x2000; // An error, or either side has hung up.
    private const uint EdgeTriggered = 1u << 31;
    private static readonly int EventSize = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 12 : 16;

    private const int EventsMax = 64;

    // Keys are never used again, so a late event of a closed socket finds no reader. The key of the timer and the counter is 0.
    private readonly ConcurrentDictionary<long, Action<bool>> _readers = new();
    private readonly SafeFileHandle _epoll = Opened(Create(CloseOnExec));
    private readonly SafeFileHandle _timer = Opened(CreateTimer(ClockMonotonic, CloseOnExec));
    private readonly SafeFileHandle _wakeUps = Opened(CreateCounter(0, CloseOnExec));
    private readonly byte[] _events = new byte[EventsMax * EventSize];
    private VirtualTime _timerAt = VirtualTime.Never;
    private long _lastKey;
    private int _count;

    /// <summary>Opens the descriptors.</summary>
    /// <exception cref="IOException">The process has no file descriptors left.</exception>
    public Epoll()
    {
        Register(_timer, 0);
        Register(_wakeUps, 0);
    }

    /// <summary>Whether this system has epoll with the layout that this class knows.</summary>
    public static bool IsSupported =>
        OperatingSystem.IsLinux() && RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.Arm64;

    /// <summary>Watches a socket until <see cref="Forget"/> is called. Any thread may call it.</summary>
    /// <param name="socket">The socket.</param>
    /// <param name="reader">Called on the loop when bytes have arrived (false), or the connection has ended (true).</param>
    /// <returns>The key for <see cref="Forget"/>.</returns>
    /// <exception cref="IOException">The system watches no more sockets.</exception>
    /// <exception cref="ObjectDisposedException">The socket is closed, or the loop has ended.</exception>
    public long Watch(Socket socket, Action<bool> reader)
    {
        long key = Interlocked.Increment(ref _lastKey);
        _readers[key] = reader;
        try
        {
            Register(socket.SafeHandle, key);
            return key;
        }
        catch
        {
            Forget(key);
            throw;
        }
    }

    /// <summary>Forgets the reader of a socket. The system stops watching when the socket is closed.</summary>
    public void Forget(long key) => _readers.TryRemove(key, out _);

    /// <inheritdoc/>
    public void Sleep(VirtualTime until)
    {
        if (until != _timerAt && until != VirtualTime.Never)
        {
            ReadOnlySpan<long> once = [0, 0, until.Nanoseconds / 1_000_000_000, until.Nanoseconds % 1_000_000_000];
            Check(SetTimer(_timer, AbsoluteTime, once, 0));
            _timerAt = until;
        }
        Collect(Timeout.Infinite);
    }

    /// <inheritdoc/>
    public void Dispatch(bool hasSlept)
    {
        if (!hasSlept)
            Collect(0);
        for (int i = 0; i < _count; i++)
        {
            ReadOnlySpan<byte> news = _events.AsSpan(i * EventSize, EventSize);
            if (_readers.TryGetValue(MemoryMarshal.Read<long>(news[^sizeof(long)..]), out Action<bool>? reader))
                reader((MemoryMarshal.Read<uint>(news) & Ended) != 0);
        }
    }

    /// <inheritdoc/>
    public void Wake()
    {
        try
        {
            Check((int)Write(_wakeUps, 1L, sizeof(long)));
        }
        catch (ObjectDisposedException)
        {
            // The loop has ended, so nobody sleeps.
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _epoll.Dispose();
        _timer.Dispose();
        _wakeUps.Dispose();
    }

    private void Collect(int timeout)
    {
        int count = Wait(_epoll, _events, EventsMax, timeout);
        _count = count < 0 && Marshal.GetLastPInvokeError() == Interrupted ? 0 : Check(count);
    }

    private void Register(SafeHandle file, long key)
    {
        Span<byte> wanted = stackalloc byte[EventSize];
        MemoryMarshal.Write(wanted, Readable | Ended | EdgeTriggered);
        MemoryMarshal.Write(wanted[^sizeof(long)..], key);
        Check(Control(_epoll, Add, file, wanted));
    }

    private static SafeFileHandle Opened(int descriptor) => new(Check(descriptor), ownsHandle: true);

    private static int Check(int result) =>
        result >= 0 ? result : throw new IOException($"Cannot wait for sockets and timers: {Marshal.GetLastPInvokeErrorMessage()}");

    [LibraryImport("libc", EntryPoint = "epoll_create1", SetLastError = true)]
    private static partial int Create(int flags);

    [LibraryImport("libc", EntryPoint = "epoll_ctl", SetLastError = true)]
    private static partial int Control(SafeHandle epoll, int operation, SafeHandle file, ReadOnlySpan<byte> wanted);

    [LibraryImport("libc", EntryPoint = "epoll_wait", SetLastError = true)]
    private static partial int Wait(SafeHandle epoll, Span<byte> events, int count, int timeout);

    [LibraryImport("libc", EntryPoint = "timerfd_create", SetLastError = true)]
    private static partial int CreateTimer(int clock, int flags);

    [LibraryImport("libc", EntryPoint = "timerfd_settime", SetLastError = true)]
    private static partial int SetTimer(SafeHandle timer, int flags, ReadOnlySpan<long> intervalAndInstant, nint previous);

    [LibraryImport("libc", EntryPoint = "eventfd", SetLastError = true)]
    private static partial int CreateCounter(uint initial, int flags);

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    private static partial nint Write(SafeHandle file, in long value, nuint size);
}
