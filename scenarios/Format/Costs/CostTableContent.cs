namespace Aurigraph.Scenarios.Costs;

/// <summary>The content of a cost table, completed from its base tables.</summary>
public sealed record CostTableContent
{
    /// <summary>Name of the table: lower-case letters, digits and hyphens.</summary>
    public required string Name { get; init; }

    /// <summary>The other software that it was fitted to; null for this project's node.</summary>
    public string? Software { get; init; }

    /// <summary>What was far off when the costs were checked against the past of their network; null if nothing was.</summary>
    public string? FailedCheck { get; init; }

    /// <summary>When it was measured, such as <c>2026-11-30</c>; null if not stated.</summary>
    public string? Date { get; init; }

    /// <summary>The machine it was measured on; null if not stated.</summary>
    public string? Machine { get; init; }

    /// <summary>Release of the node that it was measured with; null if not stated.</summary>
    public string? Version { get; init; }

    /// <summary>Nanoseconds per operation of each reference kernel in the table, by name.</summary>
    public IReadOnlyDictionary<string, double> Kernel { get; init; } = new SortedDictionary<string, double>(StringComparer.Ordinal);

    /// <summary>The speed of the machine at which the CPU costs apply; above 0, or null if not stated.</summary>
    public double? MachineSpeed { get; init; }

    /// <summary>The 90th percentile of that speed during the calibration, divided by the 10th; null if not stated.</summary>
    public double? MachineSpeedSpread { get; init; }

    /// <summary>The CPU times of a user's application; null if not stated.</summary>
    public ApplicationCosts? Application { get; init; }

    /// <summary>All costs in the order of the format. Each signature scheme has its own entry.</summary>
    public required IReadOnlyList<CostStatement> Costs { get; init; }
}
