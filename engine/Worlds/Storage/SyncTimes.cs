using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;

namespace Aurigraph.Storage;

/// <summary>Times the syncs of a node. Its log and its checkpoint may sync at once, so their sum can exceed the time that has passed.
/// Thread-safe.</summary>
internal sealed class SyncTimes
{
    private readonly Lock _gate = new();
    private int _running;
    private long _countedUntil;

    /// <summary>Makes each sync last as long as on the scenario's disk; null for none.</summary>
    public IEmulatedDisk? Emulated { get; init; }

    /// <summary>The number of syncs that have ended.</summary>
    public long Count { get; private set; }

    /// <summary>The sum of their durations, in nanoseconds.</summary>
    public long TotalNanoseconds { get; private set; }

    /// <summary>The time during which at least one sync was running, in nanoseconds.</summary>
    public long BusyNanoseconds { get; private set; }

    /// <summary>Times a sync until the result is disposed of.</summary>
    /// <param name="machine">Has the clock.</param>
    /// <param name="earlierNanoseconds">How long the thread has already waited for the disk to take the bytes that it syncs.</param>
    public Running Time(IStoreMachine machine, long earlierNanoseconds = 0) =>
        new(this, machine, Begin(machine.Nanoseconds - earlierNanoseconds));

    /// <summary>A sync begins.</summary>
    /// <param name="now">The machine's clock, in nanoseconds.</param>
    /// <returns>The same time, for <see cref="End"/>.</returns>
    public long Begin(long now)
    {
        lock (_gate)
        {
            CountUntil(now);
            _running++;
        }
        return now;
    }

    /// <summary>A sync has ended. Both times are in nanoseconds.</summary>
    public void End(long began, long now)
    {
        lock (_gate)
        {
            CountUntil(now);
            _running--;
            Count++;
            TotalNanoseconds += now - began;
        }
    }

    /// <summary>Threads read the clock before they get the lock, so a time may be earlier than the last one.</summary>
    private void CountUntil(long now)
    {
        if (_running > 0)
            BusyNanoseconds += Math.Max(0, now - _countedUntil);
        _countedUntil = Math.Max(_countedUntil, now);
    }

    /// <summary>A sync that is being timed. The default value times nothing.</summary>
    internal readonly struct Running(SyncTimes? times, IStoreMachine machine, long began) : IDisposable
    {
        /// <inheritdoc/>
        public void Dispose()
        {
            times?.Emulated?.Synced(machine.Nanoseconds - began);
            times?.End(began, machine.Nanoseconds);
        }
    }
}
