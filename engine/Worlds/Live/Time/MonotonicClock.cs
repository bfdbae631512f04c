using System.Diagnostics;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Time;

/// <summary>The machine's monotonic clock. All processes of a machine share it and it never goes back. Its values mean nothing on another
/// machine.</summary>
public sealed class MonotonicClock : IClock
{
    private static readonly double NanosecondsPerTick = 1e9 / Stopwatch.Frequency;

    private MonotonicClock()
    {
    }

    /// <summary>The only instance.</summary>
    public static MonotonicClock Instance { get; } = new();

    /// <summary>The time of day at which this clock showed 0, as the machine's system clock has it now.</summary>
    public DateTimeOffset Origin => TimeProvider.System.GetUtcNow() - (Now - VirtualTime.Zero).ToTimeSpan();

    /// <summary>Time since the machine started.</summary>
    public VirtualTime Now => Stopwatch.Frequency == 1_000_000_000
        ? new VirtualTime(Stopwatch.GetTimestamp())
        : new VirtualTime((long)(Stopwatch.GetTimestamp() * NanosecondsPerTick));
}
