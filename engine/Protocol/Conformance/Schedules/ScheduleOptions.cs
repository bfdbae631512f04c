namespace Aurigraph.Conformance.Schedules;

/// <summary>What kind of events a <see cref="CoreSchedule"/> draws.</summary>
public sealed record ScheduleOptions
{
    /// <summary>In a calm schedule, leaders stay and logs grow. In a storm, leaders change before much is replicated.</summary>
    public bool IsStorm { get; init; }

    /// <summary>Whether the cores read under leases, which rely on clocks that advance together.</summary>
    public bool HasLeases { get; init; }

    /// <summary>Whether leaders propose random changes of members.</summary>
    public bool ChangesMembers { get; init; } = true;

    /// <summary>Events of the caller's own. The weights of the schedule's events add up to about 130.</summary>
    public IReadOnlyList<(int Weight, Action Fire)> MoreEvents { get; init; } = [];
}
