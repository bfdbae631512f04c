using System.Collections.Concurrent;

namespace Aurigraph.Storage.Faults;

/// <summary>The way from the stores of a node to its disk. Live runs use it to make requests fail, hang or take longer. Safe to
/// use from any thread.</summary>
public sealed class DiskGate
{
    // Values of errno in Linux.
    private const int InputOutputError = 5;
    private const int NoSpace = 28;

    /// <summary>Keeps the arithmetic in range. A write of a microsecond then takes over a quarter of an hour.</summary>
    private const double StretchMax = 1e9;

    private readonly object _lock = new();
    private readonly ConcurrentQueue<Func<long>> _readers = new();
    private DiskTroubles _troubles;
    private double _speed = 1;

    // The time by which slowed writes have been too fast so far. A thread cannot wait for less than a millisecond.
    private TimeSpan _owed;

    /// <summary>Times the writes; null if they cannot be slowed down.</summary>
    public TimeProvider? Clock { get; init; }

    /// <summary>Gives requests the times of the scenario's disk; null to leave the real disk's times.</summary>
    public IEmulatedDisk? Emulated { get; init; }

    /// <summary>How long each reading thread has waited for the disk, in nanoseconds. New threads are added at the end.</summary>
    public IEnumerable<long> ReadWaits => _readers.Select(waited => waited());

    /// <summary>Sets what is wrong with the disk from now on. Requests that hang continue when the disk no longer hangs.</summary>
    public void Set(DiskTroubles troubles) => Set(troubles, speed: 1);

    /// <summary>The same, and sets the speed of writes, in (0, 1].</summary>
    public void Set(DiskTroubles troubles, double speed)
    {
        lock (_lock)
        {
            (_troubles, _speed, _owed) = (troubles, speed, TimeSpan.Zero);
            Monitor.PulseAll(_lock);
        }
    }

    /// <summary>Makes all requests fail from now on, also those that hang: the node has crashed.</summary>
    public void Cut() => Set(DiskTroubles.Full | DiskTroubles.Unreadable);

    /// <summary>Call it before a write. Blocks while the disk hangs.</summary>
    /// <returns>The start of the write, for <see cref="AfterWrite"/>.</returns>
    /// <exception cref="IOException">The disk is full.</exception>
    internal long BeforeWrite()
    {
        Pass(DiskTroubles.Full, "No space left on device", NoSpace);
        return Clock?.GetTimestamp() ?? 0;
    }

    /// <summary>Call it after a write. Blocks for as long as a slow disk would still need, or until the next change.</summary>
    internal void AfterWrite(long started)
    {
        Emulated?.EndWrites();
        lock (_lock)
        {
            if (_speed >= 1 || Clock is null)
                return;
            _owed += Clock.GetElapsedTime(started) * Math.Min((1 / _speed) - 1, StretchMax);
            int wait = (int)Math.Min(_owed.TotalMilliseconds, int.MaxValue);
            _owed -= TimeSpan.FromMilliseconds(wait);
            Monitor.Wait(_lock, wait);
        }
    }

    /// <summary>Call it before a read. Blocks while the disk hangs.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    internal void BeforeRead() => Pass(DiskTroubles.Unreadable, "Input/output error", InputOutputError);

    /// <summary>Adds a thread to the <see cref="ReadWaits"/>. A node has a fixed number of them.</summary>
    internal void AddReader(Func<long> waited) => _readers.Enqueue(waited);

    private void Pass(DiskTroubles failure, string message, int code)
    {
        lock (_lock)
        {
            while (_troubles.HasFlag(DiskTroubles.Hangs))
                Monitor.Wait(_lock);
            if (_troubles.HasFlag(failure))
                throw new IOException(message, code);
        }
    }
}
