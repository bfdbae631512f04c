using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>The clock of a host as a straight line over the clock of the run.</summary>
/// <param name="At">An instant by the clock of the run.</param>
/// <param name="Offset">How far the host's clock is ahead at that instant.</param>
/// <param name="Drift">How much it gains per unit of time: 1e-6 is a microsecond per second.</param>
/// <param name="Bound">The largest error of a converted time; not negative.</param>
public sealed record HostClock(VirtualTime At, Duration Offset, double Drift, Duration Bound)
{
    /// <summary>The clock of the run itself.</summary>
    public static HostClock Same { get; } = new(VirtualTime.Zero, Duration.Zero, 0, Duration.Zero);

    /// <summary>Converts a time of the run to the host's clock.</summary>
    public VirtualTime ToHost(VirtualTime run) =>
        new(run.Nanoseconds + Offset.Nanoseconds + (long)((run.Nanoseconds - At.Nanoseconds) * Drift));

    /// <summary>Converts a time of the host to the run's clock.</summary>
    public VirtualTime ToRun(VirtualTime host)
    {
        long level = host.Nanoseconds - Offset.Nanoseconds;
        return new VirtualTime(level - (long)((level - At.Nanoseconds) * (Drift / (1 + Drift))));
    }
}
