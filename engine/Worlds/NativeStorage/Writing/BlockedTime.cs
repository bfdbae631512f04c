using System.Diagnostics;
using System.Globalization;

namespace Aurigraph.Storage.Writing;

/// <summary>How long a reading thread has waited for its disk: the time in which it had work, but neither ran nor waited for a core. So
/// busy cores do not pass for a slow disk. Only Linux tells; elsewhere it stays 0. Create it on that thread.</summary>
internal sealed class BlockedTime
{
    private readonly Lock _gate = new();
    private readonly Stopwatch _working = new();
    private readonly string? _statistics =
        new DirectoryInfo("/proc/thread-self").LinkTarget is { } thread ? $"/proc/{thread}/schedstat" : null;

    private long _nanoseconds;

    /// <summary>The thread begins or ends a read.</summary>
    public void SetWorking(bool isWorking)
    {
        lock (_gate)
        {
            if (isWorking)
                _working.Start();
            else
                _working.Stop();
        }
    }

    /// <summary>The time so far, in nanoseconds. It can fall a little, because waking the thread is no work but takes CPU time.</summary>
    public long Read()
    {
        long? runnable = RunnableNanoseconds();
        lock (_gate)
            return _nanoseconds = ((long)_working.Elapsed.TotalNanoseconds - runnable) ?? _nanoseconds;
    }

    /// <summary>The first two numbers are the time on a core, and the time in the queue for one.</summary>
    private long? RunnableNanoseconds()
    {
        try
        {
            return !File.Exists(_statistics) ? null
                : File.ReadAllText(_statistics).Split(' ').Take(2).Sum(time => long.Parse(time, CultureInfo.InvariantCulture));
        }
        catch (IOException)
        {
            return null; // The thread has just ended.
        }
    }
}
