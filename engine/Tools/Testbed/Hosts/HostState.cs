using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>The counters of a host at one instant.</summary>
/// <param name="Now">The instant by the host's clock. The run has the host's journals up to it.</param>
public sealed record HostState(VirtualTime Now)
{
    /// <summary>A host counts as silent when the run has heard nothing from it for this long.</summary>
    public static readonly Duration SilentAfter = Duration.FromSeconds(2);

    /// <summary>How long a run and a host go on without each other.</summary>
    public static readonly Duration Patience = Duration.FromSeconds(30);

    /// <summary>Transactions that its driver has submitted.</summary>
    public long Submitted { get; init; }

    /// <summary>Transactions that its driver has left out, because it could not keep up.</summary>
    public long Unsent { get; init; }

    /// <summary>Transactions that were rejected.</summary>
    public long Refused { get; init; }

    /// <summary>Transactions that are neither final nor rejected.</summary>
    public long Open { get; init; }

    /// <summary>Transactions per second that became final in the window before their time-out; null if clients wait for ever.</summary>
    public double? GoodputTps { get; init; }

    /// <summary>Longest delay between a due time and its submission.</summary>
    public Duration Lateness { get; init; }

    /// <summary>CPU time of the driver's process.</summary>
    public Duration DriverCpu { get; init; }

    /// <summary>Time since the run last heard from the host.</summary>
    public Duration Silence { get; init; }

    /// <summary>The silences that have ended, by the clock of the run.</summary>
    public IReadOnlyList<(VirtualTime From, VirtualTime Until)> Silences { get; init; } = [];

    /// <summary>Why the host is lost for good, as a clause; null while it is not.</summary>
    public string? Loss { get; init; }

    /// <summary>Whether it is not lost yet, but what the run knows of it is out of date.</summary>
    public bool IsSilent => Loss is null && Silence > SilentAfter;
}
