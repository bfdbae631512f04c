using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Counts the CPU time that each thread of the nodes uses in the measurement window. Not thread-safe.</summary>
internal sealed class ThreadTimes
{
    /// <summary>Reading hundreds of threads takes CPU time from the nodes, so it is done more often only near the ends of the
    /// window.</summary>
    private static readonly Duration Interval = Duration.FromSeconds(1);

    private readonly Dictionary<NodeThread, long> _readNanoseconds = [];
    private readonly Dictionary<NodeThread, double> _cores = [];
    private RunWindow _window = new(VirtualTime.Zero, VirtualTime.Zero);
    private VirtualTime _counted;

    /// <summary>The mean number of cores that a thread used in the window, even if it has ended since.</summary>
    public double CoresOf(NodeThread thread) => _cores.GetValueOrDefault(thread);

    /// <summary>Sets the measurement window, by the monotonic clock.</summary>
    public void Begin(RunWindow window) => _window = window;

    /// <summary>Follows a thread from now on.</summary>
    public void Add(NodeThread thread) => _readNanoseconds[thread] = thread.CpuNanoseconds ?? 0;

    /// <summary>Counts if that is due.</summary>
    public void Step(VirtualTime now)
    {
        bool IsNear(VirtualTime edge) => _counted < edge && edge < now + Interval;
        if (now - _counted >= Interval || IsNear(_window.Start) || IsNear(_window.End))
            Count(now);
    }

    /// <summary>Counts the time since the last count, as far as it lies in the window.</summary>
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
            _cores[thread] = CoresOf(thread) + (weight * (used - before));
        }
    }

    /// <summary>The cores of the window that one nanosecond of CPU time since the last count stands for.</summary>
    private double WeightUntil(VirtualTime now)
    {
        (VirtualTime from, VirtualTime until) = (VirtualTime.Max(_counted, _window.Start), VirtualTime.Min(now, _window.End));
        return until > from ? (until - from).Seconds / (now - _counted).Seconds / _window.Length.Nanoseconds : 0;
    }
}
