using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using Aurigraph.Units;

namespace Aurigraph.Live.Time;

/// <summary>Completes tasks at instants of the monotonic clock, on one thread for the whole process. On Linux that is accurate to some
/// tens of microseconds, and the thread wakes only when a task is due. Elsewhere it is accurate to the system's tick.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The only instance lasts as long as the process.")]
internal sealed partial class Alarms
{
    private const int ClockMonotonic = 1;
    private const int AbsoluteTime = 1;
    private const int Interrupted = 4;
    private const long Second = 1_000_000_000;

    private static readonly Lazy<Alarms> Shared = new(() => new Alarms());

    private readonly Lock _gate = new();
    private readonly PriorityQueue<TaskCompletionSource, long> _waiting = new();

    /// <summary>A timer of the kernel, which other threads can move while this one sleeps on it; -1 where there is none.</summary>
    private readonly int _timer = OperatingSystem.IsLinux() ? Checked(CreateTimer(ClockMonotonic, 0)) : -1;

    /// <summary>Without such a timer: wakes the thread to look at an earlier alarm.</summary>
    private readonly AutoResetEvent _earlier = new(false);

    private Alarms() => new Thread(Run) { IsBackground = true, Name = "alarms" }.Start();

    /// <summary>Returns a task that completes at an instant. What awaits it continues on the shared thread and must not block.</summary>
    public static Task AtAsync(VirtualTime instant) => Shared.Value.AddAsync(instant.Nanoseconds);

    private static int Checked(int result) => result >= 0 ? result : throw new Win32Exception(Marshal.GetLastPInvokeError());

    private Task AddAsync(long due)
    {
        var alarm = new TaskCompletionSource();
        lock (_gate)
        {
            _waiting.Enqueue(alarm, due);
            if (_waiting.Peek() == alarm)
                WakeAt(due);
        }
        return alarm.Task;
    }

    private void Run()
    {
        while (true)
        {
            TaskCompletionSource? alarm = null;
            long due;
            lock (_gate)
            {
                if (!_waiting.TryPeek(out _, out due))
                    due = long.MaxValue;
                else if (due <= MonotonicClock.Instance.Now.Nanoseconds)
                    alarm = _waiting.Dequeue();
                else if (_timer >= 0)
                    WakeAt(due);
            }
            if (alarm is null)
                Sleep(due);
            else
                alarm.SetResult();
        }
    }

    private void WakeAt(long due)
    {
        if (_timer < 0)
            _earlier.Set();
        else
            Checked(SetTimer(_timer, AbsoluteTime, new TimerSpec(0, 0, (nint)(due / Second), (nint)(due % Second)), 0));
    }

    private void Sleep(long due)
    {
        if (_timer < 0)
            _earlier.WaitOne((int)Math.Clamp(Math.Ceiling((due - MonotonicClock.Instance.Now.Nanoseconds) / 1e6), 0, int.MaxValue));
        else if (Read(_timer, out _, sizeof(long)) < 0 && Marshal.GetLastPInvokeError() is var error and not Interrupted)
            throw new Win32Exception(error);
    }

    [LibraryImport("libc", EntryPoint = "timerfd_create", SetLastError = true)]
    private static partial int CreateTimer(int clock, int flags);

    [LibraryImport("libc", EntryPoint = "timerfd_settime", SetLastError = true)]
    private static partial int SetTimer(int timer, int flags, in TimerSpec time, nint earlierTime);

    [LibraryImport("libc", EntryPoint = "read", SetLastError = true)]
    private static partial nint Read(int timer, out long expirations, nint size);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimerSpec(nint IntervalSeconds, nint IntervalNanoseconds, nint Seconds, nint Nanoseconds);
}
