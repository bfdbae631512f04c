using Aurigraph.Reports.Capacity.Live;

namespace Aurigraph.Reports.Capacity;

/// <summary>Information for a capacity report that the study does not contain.</summary>
public sealed record CapacityReportOptions
{
    /// <summary>Options without any information.</summary>
    public static CapacityReportOptions Default { get; } = new();

    /// <summary>Source and age of the costs, for example "reference, 11 Nov 2026 (13 days old)"; null to show only their names.</summary>
    public string? CostTable { get; init; }

    /// <summary>Speed of the target relative to the machine of the cost table, for example "core 1.00, crypto 1.00, ± 10 %"; null for the
    /// factors of the cost table.</summary>
    public string? MachineFactors { get; init; }

    /// <summary>The last comparison of a projection with a live run; null when none is known.</summary>
    public LiveComparison? Live { get; init; }

    /// <summary>What the model does not cover, one sentence each; null for the list in <see cref="ModelOmissions"/>.</summary>
    public IReadOnlyList<string>? Omissions { get; init; }

    /// <summary>The date of the study, for the header. Null omits it, so that equal studies give equal pages.</summary>
    public DateOnly? Date { get; init; }

    /// <summary>Whether a terminal gets more than the first screen.</summary>
    public bool HasDetails { get; init; }

    /// <summary>Path of the page, as the terminal tells it to the reader.</summary>
    public string PagePath { get; init; } = "report.html";
}
