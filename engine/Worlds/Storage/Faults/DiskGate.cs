namespace Aurigraph.Storage.Faults;

/// <summary>The way from the stores of a node to its disk. Live runs use it to make requests fail or hang. Safe to use from any
/// thread.</summary>
public sealed class DiskGate
{
    // Values of errno in Linux.
    private const int InputOutputError = 5;
    private const int NoSpace = 28;

    private readonly object _lock = new();
    private DiskTroubles _troubles;

    /// <summary>Sets what is wrong with the disk from now on. Requests that hang continue when the disk no longer hangs.</summary>
    public void Set(DiskTroubles troubles)
    {
        lock (_lock)
        {
            _troubles = troubles;
            Monitor.PulseAll(_lock);
        }
    }

    /// <summary>Makes all requests fail from now on, also those that hang: the node has crashed.</summary>
    public void Cut() => Set(DiskTroubles.Full | DiskTroubles.Unreadable);

    /// <summary>Call it before a write. Blocks while the disk hangs.</summary>
    /// <exception cref="IOException">The disk is full.</exception>
    internal void BeforeWrite() => Pass(DiskTroubles.Full, "No space left on device", NoSpace);

    /// <summary>Call it before a read. Blocks while the disk hangs.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    internal void BeforeRead() => Pass(DiskTroubles.Unreadable, "Input/output error", InputOutputError);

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
