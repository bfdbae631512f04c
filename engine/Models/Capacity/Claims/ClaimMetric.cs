using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Claims;

/// <summary>A figure that claims can be about.</summary>
public sealed record ClaimMetric
{
    /// <summary>Name as in claims files, for example <c>finality.p95</c>.</summary>
    public required string Name { get; init; }

    /// <summary>Description in a few words. docs/reference/formats.md lists it, and a test compares both.</summary>
    public required string Meaning { get; init; }

    /// <summary>Its unit.</summary>
    public required MetricUnit Unit { get; init; }

    /// <summary>Follows the number in texts: "TPS", "nodes"; empty when the unit is enough.</summary>
    public required string Noun { get; init; }

    /// <summary>Where the figure comes from.</summary>
    public required ClaimMetricBasis Basis { get; init; }

    /// <summary>The comparison of claims that do not state one.</summary>
    public required ClaimComparison Comparison { get; init; }

    /// <summary>Returns the figure of a scenario; null when the study does not have it.</summary>
    public required Func<ProjectedScenario, ClaimFigure?> Of { get; init; }
}

/// <summary>Where a figure comes from.</summary>
public enum ClaimMetricBasis
{
    /// <summary>Deployment and settings alone; the figure is exact.</summary>
    Settings,

    /// <summary>The knee found by the search.</summary>
    Knee,

    /// <summary>The run at 70 % of the knee.</summary>
    Run,
}
