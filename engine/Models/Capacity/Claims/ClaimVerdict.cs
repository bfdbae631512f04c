using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Claims;

/// <summary>A claim with the projection that it was compared with.</summary>
public sealed record ClaimVerdict
{
    /// <summary>ID of the claim.</summary>
    public required string Id { get; init; }

    /// <summary>The claim in one line.</summary>
    public required string Text { get; init; }

    /// <summary>Names of the documents that state the claim.</summary>
    public required IReadOnlyList<string> Sources { get; init; }

    /// <summary>The scenario that the claim was checked against, or, if the study does not contain it, the scenario that the claim is
    /// about.</summary>
    public required string Scenario { get; init; }

    /// <summary>Whether the study contains a scenario that the claim is about. Tables leave out the other claims.</summary>
    public required bool IsInStudy { get; init; }

    /// <summary>Whether the claim states the total throughput of this scenario.</summary>
    public required bool IsOwnThroughput { get; init; }

    /// <summary>Name of the figure that is claimed; null for a ratio and for a claim without one.</summary>
    public string? Metric { get; init; }

    /// <summary>Whether the claim is about any network, not about this scenario in particular.</summary>
    public bool IsGeneral { get; init; }

    /// <summary>Unit of all figures: milliseconds, bytes, per second, or a fraction of 1 (for a ratio, the relative change).</summary>
    public required MetricUnit Unit { get; init; }

    /// <summary>The claimed figure; null for a claim that is only recorded.</summary>
    public required double? Claimed { get; init; }

    /// <summary>The claimed figure as text, such as "1.0M TPS".</summary>
    public required string ClaimedText { get; init; }

    /// <summary>The projected or computed figure; null when there is none. If the claim's premises rule it out, the highest figure that
    /// they allow.</summary>
    public double? Projected { get; init; }

    /// <summary>Low end of the interval; null for an exact figure or a single run.</summary>
    public double? Low { get; init; }

    /// <summary>High end of the interval; null for an exact figure or a single run.</summary>
    public double? High { get; init; }

    /// <summary>The projection as text, such as "60K TPS"; a dash when there is none.</summary>
    public required string ProjectedText { get; init; }

    /// <summary>Whether the figure follows from the deployment or the premises alone, without a run.</summary>
    public required bool IsExact { get; init; }

    /// <summary>The verdict.</summary>
    public required ClaimOutcome Verdict { get; init; }

    /// <summary>The reason in one sentence, with numbers.</summary>
    public required string Why { get; init; }
}
