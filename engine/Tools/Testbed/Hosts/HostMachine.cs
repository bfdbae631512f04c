using Aurigraph.Live.Time;
using Aurigraph.Measurement;

namespace Aurigraph.Testbed.Hosts;

/// <summary>The machine behind a host of a live run.</summary>
/// <param name="Id">ID of the host; null for the run's own machine.</param>
/// <param name="Environment">Its system and processor.</param>
public sealed record HostMachine(string? Id, MachineEnvironment Environment)
{
    /// <summary>Bytes of memory; 0 for the run's own machine.</summary>
    public long Memory { get; init; }

    /// <summary>The address of its nodes; empty for the run's own machine.</summary>
    public string Address { get; init; } = "";

    /// <summary>Its <see cref="MonotonicClock.Origin"/>.</summary>
    public DateTimeOffset ClockOrigin { get; init; }

    /// <summary>Equal for hosts that share their cores, such as two workers on one machine.</summary>
    public string Hardware { get; init; } = "";
}
