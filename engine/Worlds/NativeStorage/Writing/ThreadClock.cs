using System.Runtime.InteropServices;

namespace Aurigraph.Storage.Writing;

/// <summary>The CPU time of one thread. Other threads can read it. Always zero on systems other than 64-bit Linux.</summary>
public sealed partial class ThreadClock
{
    private readonly int? _clock;

    /// <summary>Takes the clock of the calling thread.</summary>
    public ThreadClock() =>
        _clock = OperatingSystem.IsLinux() && Environment.Is64BitProcess && ClockOf(Self(), out int clock) == 0 ? clock : null;

    /// <summary>CPU time so far, in nanoseconds; zero once the thread has ended.</summary>
    public long Nanoseconds
    {
        get
        {
            Span<long> time = [0, 0];
            return _clock is { } clock && Read(clock, time) == 0 ? (time[0] * 1_000_000_000) + time[1] : 0;
        }
    }

    [LibraryImport("libc", EntryPoint = "pthread_self")]
    private static partial nint Self();

    [LibraryImport("libc", EntryPoint = "pthread_getcpuclockid")]
    private static partial int ClockOf(nint thread, out int clock);

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int Read(int clock, Span<long> secondsAndNanoseconds);
}
