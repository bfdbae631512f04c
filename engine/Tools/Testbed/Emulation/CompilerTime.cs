using System.Collections.Concurrent;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Counts the CPU time that threads of the .NET compiler use outside the quotas, so that results can leave it out. One thread
/// at a time may add and count; any thread may begin and read.</summary>
internal sealed class CompilerTime
{
    private readonly Dictionary<NodeThread, long> _readNanoseconds = [];
    private readonly ConcurrentDictionary<string, double> _cores = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();
    private RunWindow _window;
    private VirtualTime _counted;

    /// <summary>The mean number of cores that the compilers of a container used in the window.</summary>
    public double CoresOf(string container) => _cores.GetValueOrDefault(container);

    /// <summary>Sets the measurement window, by the monotonic clock.</summary>
    public void Begin(RunWindow window)
    {
        lock (_gate)
            _window = window;
    }

    /// <summary>Follows a thread from now on.</summary>
    public void Add(NodeThread thread) => _readNanoseconds[thread] = thread.CpuNanoseconds ?? 0;

    /// <summary>Counts the time since the last call, as far as it lies in the window.</summary>
    public void Count(VirtualTime now)
    {
        double weight = WeightUntil(now);
        _counted = now;
        foreach ((NodeThread thread, long before) in _readNanoseconds.ToArray())
        {
            if (thread.CpuNanoseconds is not { } used)
            {
                _readNanoseconds.Remove(thread);
                continue;
            }
            _readNanoseconds[thread] = used;
            _cores[thread.Container] = CoresOf(thread.Container) + (weight * (used - before));
        }
    }

    /// <summary>The cores of the window that one nanosecond of CPU time since the last count stands for.</summary>
    private double WeightUntil(VirtualTime now)
    {
        lock (_gate)
        {
            (VirtualTime from, VirtualTime until) = (VirtualTime.Max(_counted, _window.Start), VirtualTime.Min(now, _window.End));
            return until > from ? (until - from).Seconds / (now - _counted).Seconds / _window.Length.Nanoseconds : 0;
        }
    }
}
